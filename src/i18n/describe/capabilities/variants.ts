import type { Joint } from '../../../core/raft/quorum.js';
import { say } from '../../texts.js';
import { controls } from '../controls.js';
import { elections } from '../elections.js';
import { processes } from '../processes.js';
import { accepted, replication } from '../replication.js';
import { lastHeard } from './leadership.js';
import { countedInBoth, share, short, type Of } from './parts.js';

const isOfVoters = ({ ofVoters, old }: Joint) => ofVoters === true || old !== undefined;

/** Facts of Figure 2 that a capability changes. Null if the usual text is true. */
export const variants = {
  'election-started': (f: Of<'election-started'>) => {
    if (f.rule !== 'pre-vote' && f.rule !== 'transfer') return null;
    const why = say(f.rule === 'pre-vote' ? 'has-support' : 'was-asked-to-lead', f);
    return [say('starts-election', f), why, ...elections[f.kind](f).slice(-1)];
  },
  'votes-requested-again': (f: Of<'votes-requested-again'>) =>
    f.isPreVote ? [say('asks-for-support-again', f)] : null,
  'vote-refused': (f: Of<'vote-refused'>) => {
    if (f.reason === 'not-a-voter') return [say('denies-non-voter', f), say('non-voter-wrong', f)];
    if (f.reason !== 'has-leader') return null;
    return [
      f.leader === f.node
        ? say('ignores-as-leader', f)
        : say('ignores-for-leader', { ...f, heard: lastHeard(f) }),
      say(f.despite === undefined ? 'cannot-depose' : 'adopts-term-wrong', f),
    ];
  },
  'vote-counted': (f: Of<'vote-counted'>) => {
    const counted = countedInBoth(f);
    return counted && [...counted, ...elections[f.kind](f).slice(1)];
  },
  'became-leader': (f: Of<'became-leader'>) => {
    if (!isOfVoters(f) || (f.votes === 0 && f.despite === undefined)) return null;
    const title = say('wins-among', { ...f, share: share(f.votes, f.clusterSize, f) });
    if (f.despite === 'late-vote') return [title, say('late-vote-wrong', f)];
    if (f.old === undefined)
      return [title, say(f.despite ? 'too-few-votes-wrong' : 'is-majority', f)];
    return [title, say(f.despite ? 'one-majority-wrong' : 'both-majorities', f)];
  },
  'leader-recognised': (f: Of<'leader-recognised'>) =>
    f.bySnapshot ? [say('follows', f), say('sent-snapshot', f)] : null,
  'reply-ignored': (f: Of<'reply-ignored'>) =>
    f.reason === 'asked-already' ? [say('no-longer-asks', f), say('answer-is-no-vote', f)] : null,

  'append-refused': (f: Of<'append-refused'>) => {
    if (f.reason !== 'other-term' || f.conflictIndex === undefined) return null;
    const values = { ...f, ownTerm: f.ownTerm ?? 0, conflictIndex: f.conflictIndex };
    return [say('other-term-there', values), say('tells-conflict', values)];
  },
  'append-accepted': (f: Of<'append-accepted'>) => {
    const { snapshot } = f;
    if (snapshot === undefined || f.despite !== undefined) return null;
    const title = f.entries > 0 && f.stored === 0 ? say('stores-nothing', f) : accepted(f);
    return [
      title,
      say(f.prevLogIndex === snapshot ? 'snapshot-matches' : 'snapshot-covers', { ...f, snapshot }),
    ];
  },
  'entry-stored': (f: Of<'entry-stored'>) => {
    if (f.rule === 'members') return [say('stores-configuration', f)];
    // Other systems store entries of their own, which no client has sent.
    if (f.rule === 'leaders-2' && !/^(SET|GET|DEL|ADD) /.test(f.command))
      return [say('stores-command', short(f))];
    if (f.rule === 'no-op')
      return [say('stores-no-op', f), say(f.despite ? 'no-op-term-wrong' : 'no-op-commits', f)];
    return f.despite ? [say('stores-command', short(f)), say('stores-in-transfer-wrong', f)] : null;
  },
  'next-index-lowered': (f: Of<'next-index-lowered'>) =>
    f.snapshot === undefined ? null : [say('next-index-lowered', f), say('entry-is-gone', f)],
  committed: (f: Of<'committed'>) => {
    if (!isOfVoters(f)) return null;
    const title = say('commits-among', { ...f, share: share(f.copies, f.clusterSize, f) });
    return f.old === undefined || f.despite === 'earlier-term'
      ? [title, ...replication[f.kind](f).slice(1)]
      : [title, say(f.despite ? 'one-majority-wrong' : 'both-majorities', f)];
  },
  'commit-withheld': (f: Of<'commit-withheld'>) =>
    isOfVoters(f)
      ? [
          say('withholds-among', { ...short(f), share: share(f.copies, f.clusterSize, f) }),
          say('from-earlier-term', f),
        ]
      : null,

  killed: (f: Of<'killed'>) => {
    const { snapshot } = f;
    if (snapshot === undefined) return null;
    const disk = say('disk-with-snapshot', { ...f, snapshot, entries: f.entries - snapshot });
    return [...processes[f.kind](f).slice(0, -1), disk];
  },
  restarted: (f: Of<'restarted'>) => {
    const { snapshot } = f;
    if (snapshot === undefined) return null;
    const disk = say('finds-snapshot', { ...f, snapshot, entries: f.entries - snapshot });
    return [...processes[f.kind](f).slice(0, -1), disk];
  },

  'not-leader': (f: Of<'not-leader'>) =>
    f.successor === undefined ? null : [say('takes-none-now', { ...f, successor: f.successor })],
  'client-asked': ({ client, sequence, ...f }: Of<'client-asked'>) =>
    client === undefined || sequence === undefined
      ? null
      : [say('sends-numbered', { ...f, client, sequence })],
  'client-answered': (f: Of<'client-answered'>) => {
    const error = 'error' in f.answer ? f.answer.error : null;
    if (error === 'outcome-unknown')
      return [say('answers-unknown', f), say('may-have-happened', f)];
    return error === 'transferring' || error === 'old-sequence'
      ? [say(`answers-${error}`, f)]
      : null;
  },

  'cluster-begun': (f: Of<'cluster-begun'>) => {
    if (f.capabilities === undefined) return null;
    const usual = controls[f.kind](f);
    const names = f.capabilities.map((name) => say(name));
    return [say('extended-cluster', f), say('with-capabilities', { names }), ...usual.slice(1)];
  },
  'command-refused': ({ reason, node }: Of<'command-refused'>) => {
    switch (reason) {
      case 'leads-already':
      case 'not-a-voter':
      case 'not-applied':
      case 'nothing-to-compact':
        return [say(reason, { node: node ?? '' })];
      default:
        return null;
    }
  },
};
