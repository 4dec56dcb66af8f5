import { factTrait } from '../../../core/history/fact-traits.js';
import type { PanicCause } from '../../../core/server/panic-cause.js';
import type { Fact } from '../../../core/simulation/facts.js';
import {
  findClientDisagreement,
  findLatestClientDisagreement,
} from '../../../teaching/episodes/client-disagreement.js';
import { findClosedEpisode, type EpisodeReport } from '../../../teaching/episodes/episode.js';
import { conclusionOf, type Episode } from '../../../teaching/episodes/episode-types.js';
import type { PictureMark } from '../../../teaching/scenarios/picture-needs.js';
import { listOpenWrites } from '../../../core/history/record/run-record.js';
import {
  findOlderWrites,
  isAnswerDue,
  listWriteFates,
} from '../../../teaching/episodes/write-fates.js';
import type { ShownOutcome } from '../../../teaching/episodes/shown-outcome.js';
import type { AppState } from '../../store/state/app-state.js';
import { currentEpisode } from '../../store/state/current-episode.js';
import { explainedSpanOf, followsEpisode } from '../headline/headline-source.js';

/** What a text needs in the picture, in addition to the highlight. */
export interface TextSubject {
  /** The indexes of the entries under discussion, whose commands must be readable. The most important is first. */
  readonly discussed: readonly number[];
  readonly marks: readonly PictureMark[];
  /** True if a client that got no answer stays in the picture. */
  readonly keepsClients: boolean;
}

/** Returns the subject of the run's own headline, from the span or the episode that the headline describes. */
export function headlineSubjectOf(state: AppState): TextSubject {
  const { moment } = state;
  if (followsEpisode(state)) return subjectOfEpisode(currentEpisode(state));
  const span = explainedSpanOf(state);
  if (span === null)
    return subjectOfEpisode({ ...currentEpisode(state), episode: findClosedEpisode(moment) });
  const subjectEvents = span.subject?.events ?? [];
  const facts = [
    ...subjectEvents.flatMap(({ fact, after }) => [fact, ...after.event.facts]),
    ...span.otherChanges.flatMap((change) => change.facts),
  ];
  return {
    discussed: facts.flatMap(discussedIndexOf),
    marks: [
      ...subjectEvents.flatMap(({ fact }) => markOfFact(fact) ?? []),
      ...(span.subject?.failure == null ? [] : (['votes', 'countdowns'] as const)),
    ],
    keepsClients:
      facts.some((fact) => fact.kind === 'client-answered') ||
      findClientDisagreement(moment, facts) !== null,
  };
}

/** Returns the last index of a fact's entries, if their commands matter. A rejection is only about terms. */
export function discussedIndexOf(fact: Fact): readonly number[] {
  const entries = fact.kind === 'append-refused' ? null : factTrait(fact, 'entries');
  return entries ? [entries.to] : [];
}

const MARK_BY_PANIC: Partial<Record<PanicCause['during'], PictureMark>> = {
  apply: 'commitIndex',
  send: 'nextIndex',
  'commit-check': 'matchIndex',
};

function markOfFact(fact: Fact): PictureMark | undefined {
  if (fact.kind === 'panicked') return fact.cause && MARK_BY_PANIC[fact.cause.during];
  if (fact.kind === 'read-taken' || fact.kind === 'commit-learned') return 'commitIndex';
  return factTrait(fact, 'topic') === 'elections' ? 'votes' : undefined;
}

function subjectOfEpisode(report: EpisodeReport): TextSubject {
  const { episode, action, outcome, moment } = report;
  const { record } = moment;
  const disagreement = findLatestClientDisagreement(moment);
  const older = findOlderWrites(moment, action?.since.toReversed() ?? []);
  const entries = [
    ...(outcome === null ? [] : entriesOfOutcome(outcome)),
    ...entriesOf(episode),
    ...listOpenWrites(record).filter(({ command }) => command === action?.request?.command),
    ...(older === null ? [] : [...older.lost, ...older.committed]),
    disagreement,
    ...(isAnswerDue(moment) || hasUnconfirmedWrite(episode) ? listWriteFates(moment) : []).flatMap(
      ({ writes }) => writes,
    ),
  ];
  return {
    discussed: entries.flatMap((entry) => entry?.index ?? []),
    marks: isElectionResult(episode) ? ['votes'] : [],
    keepsClients: disagreement !== null || hasUnconfirmedWrite(episode),
  };
}

const hasUnconfirmedWrite = (episode: Episode): boolean =>
  episode.phase === 'decided' && 'pending' in episode.outcome && episode.outcome.pending !== null;

function isElectionResult(episode: Episode): boolean {
  if (episode.phase === 'open') return false;
  const conclusion = conclusionOf(episode);
  return conclusion.kind === 'steady'
    ? conclusion.hasJustWon === true
    : conclusion.kind === 'took-over' || conclusion.kind === 'lost-election';
}

type Entries = readonly ({ readonly index: number } | null)[];

function entriesOf(episode: Episode): Entries {
  const topic = episode.phase === 'open' ? episode.opening : conclusionOf(episode);
  if ('writes' in topic) return topic.writes.slice(-1);
  if ('index' in topic) return [topic];
  if (!('pending' in topic)) return [];
  const unmarked = topic.kind === 'still-leads' ? topic.unmarked : null;
  return [topic.pending, unmarked, ...topic.dropped];
}

function entriesOfOutcome(outcome: ShownOutcome): Entries {
  if (outcome.kind === 'deleted') return outcome.deletions.map(({ first }) => first);
  return 'writes' in outcome ? outcome.writes.slice(-1) : [];
}
