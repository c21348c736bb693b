"use strict";
/* Evaluate the formulas that the model exports (analysis/choices.py). Nothing here knows any politics.
   An assignment has, for each unit of members, how many make each choice. Null stands for "not decided". */
const Formulas = (() => {
  function sum(terms, assignment) {
    let total = 0;
    for (const [units, weights] of terms) {
      for (const unit of units) {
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

  // Settings map the id of a group to its choice and its number of rebels, who leave its last unit first.
  function assign(model, settings) {
    const assignment = model.units.map(() => ({}));
    for (const group of model.groups) {
      let { choice, rebels } = settings.get(group.id) ?? { choice: group.start, rebels: 0 };
      for (const unit of [...group.units].reverse()) {
        const { seats } = model.units[unit], leaving = Math.min(rebels, seats);
        assignment[unit] = { [choice]: seats - leaving, [model.choices[choice].opposite]: leaving };
        rebels -= leaving;
      }
    }
    return assignment;
  }

  function regroup(seats, keyOf, sums = {}) {
    for (const choice in seats) sums[keyOf(choice)] = (sums[keyOf(choice)] ?? 0) + seats[choice];
    return sums;
  }

  function outcome(model, settings) {
    const assignment = assign(model, settings), { decisive } = model;
    const tally = {};
    for (const seats of assignment) regroup(seats, choice => model.choices[choice].heading, tally);
    const counted = Object.keys(tally).filter(choice => model.choices[choice].isCounted);
    const total = counted.reduce((seats, choice) => seats + tally[choice], 0);
    const short = decisive && Math.ceil((decisive.atLeast - sum(decisive.terms, assignment)) / model.gain);
    let verdict = evaluate(model.canPass, assignment) ? "open" : "fails";
    if (decisive && short <= 0) verdict = "unmet";
    if (evaluate(model.passesLater, assignment)) verdict = "later";
    if (evaluate(model.passes, assignment)) verdict = "passes";
    const truths = Object.entries(model.breaches).map(([id, breach]) => [id, evaluate(breach, assignment)]);
    const pledges = wanted => truths.filter(([, truth]) => truth === wanted).map(([id]) => id);
    // What is not decided may hang only on a choice that was left open.
    const settled = assignment.map(seats => regroup(seats, choice => model.choices[choice].settled));
    const atRisk = pledges(null).filter(id => evaluate(model.breaches[id], settled));
    const line = model.line?.seats ?? (decisive && Math.max(total + short, 0));
    const blocking = (tally.against ?? 0) + (tally.undeclared ?? 0) - short + 1;
    return { assignment, tally, total, short, line, blocking, verdict, broken: pledges(true), undecided: pledges(null), atRisk };
  }

  return { outcome };
})();
