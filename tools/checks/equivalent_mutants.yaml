# Mutants that no test can catch, by package, as tools/checks/mutation_test.py prints them, with the reason.
voting:
  '_describe_lead: return f"leads by {margin}" if margin >= 0 else f"trails by {-margin}"':
    A margin of 0 has returned on the line before.
  '_explain_threshold: return f"{explanation}: {gap} {gap_label}" if failed and gap >= 0 else explanation':
    A threshold that fails does so by at least one member, if the tally adds up and a party's seats
    are compared with the members and not with the turnout.
analysis:
  "VoteCount._shortfall_among_free: if any(threshold.missing > 1 for threshold in self.thresholds):":
    A short cut; the search that follows finds no number either.
  "VoteCount.smallest_groups: for size in range(3, len(by_size) + 2):":
    It tries the group of all parties a second time.
  "FormationModel._add_rule_sets: for size in range(len(rules) + 2)":
    There is no subset larger than the set.
  "FormationModel._add_actions: if len(numbers) >= 1:":
    For one action the constraint repeats the bound of its variable.
  "FormationModel._require: if (gap := requirement.lower_bound - lowest) >= 0:":
    With a gap of 0 the constraint always holds.
  "FormationModel._linearize: return self._decided_at.get(formula, )":
    Every ballot that a formula names has a winning condition, so the default is not used.
  "FormationModel._linearize: return self._decided_at.get(formula, 1)":
    The same.
  "FormationModel._keep_refusals: if count != 1:":
    A short cut; the method that it calls also skips a count of 0.
  "FormationModel._keep_exclusions: self._limit(exclusion.source, self._binary(exclusion.formula), 1, 0, 2)":
    A larger big-M allows the same integer solutions.
  "FormationModel._keep_unity: self._limit(source, in_force, seat, following, 2)":
    The same.
  "FormationModel._unpromised: elif is_promised != 2:":
    It adds a variable that nothing forces above 0.
