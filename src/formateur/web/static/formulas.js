"use strict";
/* Evaluate the formulas that the model exports (choices.py and divisions.py). Nothing here knows any politics.
   A split says how many members make each choice, and an assignment has one for each unit of members.
   Settings map the id of a group to its split. Null stands for "not decided". */
const Formulas = (() => {
  const seatsIn = split => Object.values(split).reduce((total, seats) => total + seats, 0);

  function sum(terms, assignment) {
    let total = 0;
    for (const [units, weights] of terms) {
      for (const unit of units ?? assignment.keys()) {
        for (const choice in weights) total += weights[choice] * (assignment[unit][choice] ?? 0);
      }
    }
    return total;
  }

  function evaluate(formula, assignment) {
    if (formula === null || typeof formula === "boolean") return formula;
    if ("atLeast" in formula) return sum(formula.terms, assignment) >= formula.atLeast;
    if ("not" in formula) {
      const truth = evaluate(formula.not, assignment);
      return truth === null ? null : !truth;
    }
    const decisive = "any" in formula;
    const truths = (formula.any ?? formula.all).map(operand => evaluate(operand, assignment));
    if (truths.includes(decisive)) return decisive;
    return truths.includes(null) ? null : !decisive;
  }

  /** Add up splits; `renamed` maps a choice to the one that it is counted as. */
  function merge(splits, renamed = {}) {
    const merged = {};
    for (const [choice, seats] of splits.flatMap(Object.entries)) {
      const key = renamed[choice] ?? choice;
      if (seats) merged[key] = (merged[key] ?? 0) + seats;
    }
    return merged;
  }

  const rename = (assignment, renamed) => assignment.map(split => merge([split], renamed));
  const startOf = (model, group) =>
    merge(group.units.map(unit => ({ [model.units[unit].start]: model.units[unit].seats })));

  // As `distribute` in choices.py: as many as can keep their choice on record.
  function assign(model, settings) {
    const assignment = model.units.map(() => ({}));
    for (const group of model.groups) {
      const left = { ...(settings.get(group.id) ?? startOf(model, group)) };
      const take = (unit, choice) => {
        const seats = Math.min(left[choice] ?? 0, model.units[unit].seats - seatsIn(assignment[unit]));
        if (!seats) return;
        assignment[unit][choice] = (assignment[unit][choice] ?? 0) + seats;
        left[choice] -= seats;
      };
      for (const unit of group.units) take(unit, model.units[unit].start);
      for (const unit of group.units) {
        for (const choice in left) take(unit, choice);
      }
    }
    return assignment;
  }

  function pledges(model, assignment) {
    const truths = Object.entries(model.breaches).map(([id, breach]) => [id, evaluate(breach, assignment)]);
    const select = wanted => truths.filter(([, truth]) => truth === wanted).map(([id]) => id);
    // What is not decided may hang only on whether those who vote for a government also join it.
    const joined = model.isAgainstGovernment ? assignment : rename(assignment, { for: "cabinet" });
    const atRisk = select(null).filter(id => evaluate(model.breaches[id], joined));
    return { broken: select(true), undecided: select(null), atRisk };
  }

  const atBest = assignment => rename(assignment, { undeclared: "for", attends: "for" });

  /** Count a coalition. Its verdict is passes, later, unmet, open or fails. */
  function coalition(model, settings) {
    const assignment = assign(model, settings);
    const { decisive } = model;
    const headings = Object.fromEntries(
      Object.entries(model.choices).map(([choice, { heading }]) => [choice, heading]),
    );
    const tally = merge(assignment, headings);
    const counted = Object.keys(tally).filter(choice => model.choices[choice].isCounted);
    const total = counted.reduce((seats, choice) => seats + tally[choice], 0);
    const short = decisive && Math.ceil((decisive.atLeast - sum(decisive.terms, assignment)) / model.gain);
    let verdict = evaluate(model.passes, atBest(assignment)) ? "open" : "fails";
    if (decisive && short <= 0) verdict = "unmet";
    if (evaluate(model.passesLater, assignment)) verdict = "later";
    if (evaluate(model.passes, assignment)) verdict = "passes";
    const line = model.line?.seats ?? (decisive && Math.max(total + short, 0));
    const blocking = (tally.against ?? 0) + (tally.undeclared ?? 0) - short + 1;
    return { assignment, tally, total, short, line, blocking, verdict, ...pledges(model, assignment) };
  }

  // --- a ballot ------------------------------------------------------------------------------------------------------

  const NOBODY = { for: 0, against: 0, abstains: 0, absent: 0, attends: 0, undeclared: 0 };

  /** Return the model of a ballot from the indices of its parts. */
  function unpack(parts, shared) {
    const model = Object.assign({}, ...parts.map(index => shared[index]));
    return { ...model, units: model.units.map(([seats, start, basis]) => ({ seats, start, basis })) };
  }

  function fewest(most, isEnough) {
    for (let number = 0; number <= most; number++) {
      if (isEnough(number)) return number;
    }
    return null;
  }

  /** Return the votes that carry a ballot, or where only votes against count block it, if all other voters differ. */
  function lineOf(model, { abstains, absent }, seated) {
    if (model.line === null) return null;
    const voters = seated - abstains - absent;
    const holds = (inFavor, against) =>
      evaluate(model.line, [{ for: Math.max(inFavor, 0), against: Math.max(against, 0), abstains, absent }]);
    if (model.isNegative) return fewest(model.members, against => !holds(voters - against, against));
    return fewest(model.members, inFavor => holds(inFavor, voters - inFavor));
  }

  function verdictOf(model, assignment, tally) {
    const best = atBest(assignment);
    if (!evaluate(model.quorum, best)) return "no_quorum";
    if (evaluate(model.quorum, assignment) && evaluate(model.needs, assignment)) return "passes";
    if (evaluate(model.needs, best)) return "open";
    const isLevel = tally.for === tally.against && !tally.undeclared && !tally.attends;
    return model.isPlurality && isLevel ? "tie" : "fails";
  }

  /** Count a ballot. Its verdict is passes or fails whatever the undeclared do, or else open, tie or no_quorum. */
  function ballot(model, settings) {
    const assignment = assign(model, settings);
    const tally = { ...NOBODY, ...merge(assignment.filter((_, unit) => model.units[unit].basis !== "chair")) };
    const seated = seatsIn(tally);
    return {
      assignment,
      tally,
      seated,
      verdict: verdictOf(model, assignment, tally),
      line: lineOf(model, tally, seated),
      fullLine: lineOf(model, NOBODY, seated),
      isQuorate: evaluate(model.quorum, assignment),
      ...pledges(model, assignment),
    };
  }

  return { coalition, ballot, unpack, startOf, merge, seatsIn };
})();
