/*
 * Words a reason. Most reasons have a text of the same name, whose placeholders are their values. The cases here add the
 * parts that need words themselves, such as "2 of 3 servers" or "entries 4 to 6".
 */
import type { NodeId } from '../../core/raft/configuration.js';
import type { entryRange, ReasonOf } from '../../teaching/headline/reason.js';
import type { Reason } from '../../teaching/headline/subject-reasons.js';
import type { StoppedServers } from '../../teaching/spans/obstacle.js';
import { phrase, type Phrase } from '../phrases.js';
import { correctConductPhrase, deviationParts } from './deviations.js';
import { diskLossPhrase } from './node-processes.js';
import {
  countOfVotersPhrase,
  entryRangePhrase,
  lastHeardPhrase,
  withLastLogEntryPhrases,
  withShortCommand,
} from './phrase-parts.js';
import { withVoterCount } from './voter-tallies.js';
import { fatesPhrase, writeNamePhrases } from './write-fates.js';

type AsPhrase<R> = R extends ReasonOf<infer Key, infer Values> ? Phrase<Key, Values> : never;

export function reasonPhrase(reason: Reason) {
  switch (reason.kind) {
    case 'correct-would':
    case 'unedited-would':
      return correctConductPhrase(reason.values);
    case 'bug-made-it':
    case 'edit-made-it':
      return phrase(reason.kind, deviationParts(reason.values));
    case 'bug-is':
      return phrase(reason.kind, { bug: phrase(reason.values.bug) });
    case 'one-vote':
    case 'returns-with-vote':
      return phrase(reason.kind, {
        ...reason.values,
        whom:
          reason.values.votedFor === reason.values.node ? phrase('itself') : reason.values.votedFor,
      });
    case 'because-heard':
      return phrase(reason.kind, { ...reason.values, heard: lastHeardPhrase(reason.values) });
    case 'logs-ended':
    case 'logs-ended-wrong':
      return phrase(reason.kind, withLastLogEntryPhrases(reason.values));
    case 'applies-and-changes':
    case 'also-applies':
      return phrase(reason.kind, withRange(reason.values));
    case 'keeps-later-entries':
      return phrase(reason.kind, withRange(reason.values));
    case 'keeps-surplus':
    case 'write-removes-surplus':
      return phrase(reason.kind, withRange(reason.values));
    case 'majority-of-own-term':
    case 'commits-and-answers':
    case 'commits-earlier':
    case 'counted-copies':
      return phrase(reason.kind, {
        ...reason.values,
        share: countOfVotersPhrase(reason.values.copies, reason.values.clusterSize, reason.values),
      });
    case 'commits-unseen-write':
      return phrase(reason.kind, {
        ...withShortCommand(reason.values),
        share: countOfVotersPhrase(reason.values.copies, reason.values.clusterSize, reason.values),
      });
    case 'contact-confirmed':
      return phrase(reason.kind, {
        ...reason.values,
        share: countOfVotersPhrase(reason.values.heard, reason.values.clusterSize, reason.values),
      });
    case 'confirmed-by':
      return phrase(reason.kind, withVoterCount(reason.values));
    case 'reaches-voters':
      return phrase(reason.kind, withVoterCount(reason.values));
    case 'supported-by':
      return phrase(reason.kind, withVoterCount(reason.values));
    case 'is-lost':
    case 'was-lost':
      return phrase(reason.kind, {
        ...reason.values,
        ...diskLossPhrase(reason.values.node, reason.values.loses).values,
      });
    case 'entries-left-behind':
      return phrase(reason.kind, {
        ...reason.values,
        names: writeNamePhrases(reason.values.entries),
      });
    case 'arrived-first':
      return phrase(reason.kind, {
        ...reason.values,
        names: writeNamePhrases(reason.values.entries),
      });
    case 'write-fates':
      return phrase(reason.kind, { fates: fatesPhrase(reason.values.fates) });
    case 'all-in-minority':
      return phrase(reason.kind, {
        causes: joinCauses([
          ...stoppedServerPhrases(reason.values),
          ...(reason.values.hasCuts ? [phrase('cause-links')] : []),
        ]),
      });
    case 'in-minority': {
      const { node, cutOff, unreached } = reason.values;
      const links = causeIfAny(
        unreached.length > 0 ? 'cause-unreached' : 'cause-cut-off',
        [...cutOff, ...unreached].toSorted(),
      );
      return phrase(reason.kind, {
        node,
        causes: joinCauses([...stoppedServerPhrases(reason.values), ...links]),
      });
    }
    default:
      return {
        text: reason.kind,
        values: 'command' in reason.values ? withShortCommand(reason.values) : reason.values,
      } as AsPhrase<typeof reason>;
  }
}

const withRange = <Values extends ReturnType<typeof entryRange>>({ range, ...values }: Values) => ({
  ...values,
  range: entryRangePhrase(range.first, range.last),
});

const causeIfAny = <const Key extends string>(key: Key, nodes: readonly NodeId[]) =>
  nodes.length === 0 ? [] : [phrase(key, { nodes, count: nodes.length })];

const stoppedServerPhrases = ({ down, frozen }: StoppedServers) => [
  ...causeIfAny('cause-down', down),
  ...causeIfAny('cause-frozen', frozen),
];

/** Joins up to three clauses. The format for lists of names does not suit clauses in every language. */
function joinCauses<Cause extends Phrase>([first, second, third]: readonly Cause[]) {
  if (first === undefined || second === undefined) return first ?? '';
  return third === undefined
    ? phrase('two-causes', { first, second })
    : phrase('three-causes', { first, second, third });
}
