"""From a finding to its sentence. The modules beside this one register a wording for each kind."""

from dataclasses import dataclass
from functools import singledispatch

from formateur.analysis.findings.finding import Finding
from formateur.report.wording.drafts import Draft
from formateur.report.wording.naming import Names


@dataclass(frozen=True)
class Words(Names):
    """The names of a day."""


@singledispatch
def word_finding(finding: Finding, words: Words) -> Draft:
    """Return the sentence that tells a finding in the lead of a brief."""
    raise NotImplementedError(f"register a wording of {type(finding).__name__} with word_finding")
