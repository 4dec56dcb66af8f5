import type { RunClaim, FactCounterName, CountClaim } from '../../teaching/scenarios/claim.js';
import type { Expectation } from '../../teaching/scenarios/expectation.js';
import { enExpectations, type ExpectationWords } from '../en/expectations.js';
import type { Words } from '../en/words.js';
import { commandInSentence, shortCommand } from '../short-command-formats.js';
import type { Language } from '../languages.js';
import { zhExpectations } from '../zh/expectations.js';

/** The text for expectations, loaded with a scenario's card. */
export const expectationWords: Readonly<Record<Language, ExpectationWords>> = {
  en: enExpectations,
  zh: zhExpectations,
};

type Properties = Words['safety']['properties'];

/** An expectation in a few words, without its time. */
export function formatExpectation(
  expectation: Expectation,
  words: ExpectationWords,
  properties: Properties,
): string {
  const text = formatClaim(expectation, words, properties);
  if (!('never' in expectation)) return text;
  const isAny = 'violation' in expectation && expectation.violation === 'any';
  return isAny ? words.noneViolated : words.never(text);
}

function formatClaim(claim: RunClaim, words: ExpectationWords, properties: Properties): string {
  if ('leader' in claim) {
    if (claim.leader === null) return words.nobody;
    const clause = claim.leader === 'any' ? words.somebody : words.leads(claim.leader);
    return `${clause}${claim.term === undefined ? '' : words.inTerm(claim.term)}`;
  }
  if ('role' in claim) {
    const clause = words.role(claim.on ?? 1, words.roles[claim.role]);
    return `${clause}${claim.term === undefined ? '' : words.inTerm(claim.term)}`;
  }
  if ('log' in claim) {
    const entries = claim.log.map((item) =>
      typeof item === 'number' ? `t${item}` : shortCommand(item),
    );
    return words.log(claim.on ?? 1, entries.join(' '));
  }
  if ('stored' in claim) return words.stored(claim.on ?? 1, commandInSentence(claim.stored));
  if ('lacks' in claim) return words.lacks(claim.on ?? 1, commandInSentence(claim.lacks));
  if ('committed' in claim)
    return words.committed(claim.on ?? 1, commandInSentence(claim.committed));
  if ('answered' in claim) {
    const { answered, value, on } = claim;
    const text = value === undefined ? words.answered(answered) : words.returns(answered, value);
    return on === undefined ? text : words.at(on, text);
  }
  if ('snapshot' in claim) return words.at(claim.on ?? 1, words.snapshot(claim.snapshot));
  if ('members' in claim) {
    const { members } = claim;
    const [old = [], next] = members.every((item) => typeof item === 'string')
      ? [members]
      : members;
    return words.at(claim.on ?? 1, next ? words.joint(old, next) : words.members(old));
  }
  if ('violation' in claim) {
    const { violation } = claim;
    return violation === 'any' ? words.anyViolated : words.violated(properties[violation]);
  }
  if ('splitVotes' in claim) return words.splitVotes(claim.splitVotes);
  return formatCountClaim(claim, words);
}

function formatCountClaim(claim: CountClaim, words: ExpectationWords): string {
  const { on, ...counts } = claim;
  const [text = ''] = Object.entries(counts).flatMap(([name, amount]) =>
    name in words.counts ? [words.counts[name as FactCounterName](amount)] : [],
  );
  return on === undefined ? text : words.at(on, text);
}
