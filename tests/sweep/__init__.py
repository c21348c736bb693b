"""The sweep: it chooses days of the library, answers each once, and checks and compares the answers.

``make diff`` runs it on a sample and compares with a base commit; ``make slow`` runs it whole.

- `days` chooses the days, and the questions of each.
- `answers` makes a day's answers, and `invariants` has what must hold of them.
- `snapshot` reduces them to the parts that are compared, and `changes` groups the differences.
- `versions` runs all this in other processes (`worker`), on a commit or on the working tree, and
  keeps every result in a `journal`, so that a run resumes.
"""
