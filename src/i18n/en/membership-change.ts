import type { CapabilityName } from '../../core/raft/capabilities.js';
import { enCapabilityNames } from './capability-names.js';

type Ids = readonly string[];

const joinWith = (word: string) => (ids: Ids) =>
  ids.length < 2 ? ids.join('') : `${ids.slice(0, -1).join(', ')} ${word} ${ids.at(-1)}`;
const [and, or] = [joinWith('and'), joinWith('or')];
function someOf(count: number, ids: Ids): string {
  if (count === 1) return or(ids);
  return count === ids.length ? and(ids) : `${count} of ${and(ids)}`;
}
const withVerb = (ids: Ids, one: string, several: string) =>
  `${and(ids)} ${ids.length === 1 ? one : several}`;

const namesOf = (names: readonly CapabilityName[]) =>
  and(names.map((name) => enCapabilityNames[name]));

/** Texts for the voter sets of a membership change, for drafting a change, and for the quorum quiz. */
export const enMembershipChange = {
  sets: { old: 'Old set', new: 'New set', only: 'Voters' },
  count: (count: number, size: number) => `${count} of ${size}`,
  /** Labels for what is counted in a voter set, such as votes or copies. */
  counts: {
    servers: (ids: Ids) => `: ${ids.join(' ')}`,
    votes: (count: number, size: number) => `${count} of ${size} ${size === 1 ? 'vote' : 'votes'}`,
    /** Formats the number of copies that the leader knows of, which lags behind the actual logs. */
    confirmed: (count: number, size: number) => `${count} of ${size} confirmed`,
    copies: (count: number, size: number) =>
      `${count} of ${size} ${size === 1 ? 'copy' : 'copies'}`,
    enough: 'enough',
    needs: (needed: number) => `needs ${needed}`,
    enoughFor: (id: string) => `enough for ${id}`,
    neededBy: (id: string, needed: number) => `${id} needs ${needed}`,
    votesFor: (id: string) => `for ${id}`,
    majority: (needed: number, size: number) => `needs ${needed} of ${size}`,
    unusedBy: (id: string): readonly [string, string] => ['not used', `by ${id}`],
    inWords: (set: Ids, count: number, needed: number) =>
      `${and(set)}: ${count} counted, and a majority is ${needed}.`,
  },
  usesInWords: (sets: readonly Ids[]) => `its voters are ${sets.map(and).join(', together with ')}`,
  parts: { learner: 'learner', outsider: 'outside', removed: 'ex-member' },
  noTimer: 'no timer',
  entries: (has: number, of: number) => `${has} of ${of} ${of === 1 ? 'entry' : 'entries'}`,
  draft: {
    label: 'Membership change',
    choose: 'Choose the servers that should join or leave.',
    title: ({
      joining,
      learning,
      leaving,
    }: Readonly<Record<'joining' | 'learning' | 'leaving', Ids>>) =>
      `${[
        joining.length > 0 && `${and(joining)} will join`,
        learning.length > 0 && withVerb(learning, 'will be a learner', 'will be learners'),
        leaving.length > 0 && `${and(leaving)} will leave`,
      ]
        .filter(Boolean)
        .join('; ')}.`,
    hint: 'Choose a server to add or remove it. Nothing happens until you start the change.',
    needs: (names: readonly CapabilityName[]) =>
      `The change needs a new cluster, with ${namesOf(names)} switched on.`,
    getsData: 'It gets the committed writes, but no other entries, terms or faults.',
    startsEmpty: 'Its logs are empty, because there is too much data to repeat.',
    liveLacks: (names: readonly CapabilityName[]) =>
      `These servers were started without ${namesOf(names)}.`,
    changesHistory: 'One more server would change this run’s past, so it starts a new cluster.',
    noVoters: 'A cluster needs at least one voter.',
    noLeader: 'Only a running leader can change the membership.',
    stuck: (leader: string, ids: Ids) =>
      `The change would get stuck, because ${leader} cannot get a reply from ${or(ids)}.`,
    vital: (ids: Ids) =>
      `The change can be made, but only if ${withVerb(ids, 'keeps', 'keep')} replying.`,
    start: 'Start the change',
    restart: 'Start the change in a new cluster',
    anyway: 'Try it anyway',
    /** The label beside a server, keyed by the role that the change would give it. */
    effects: {
      voter: 'will join',
      learner: 'as learner',
      outsider: 'will leave',
      restart: 'will restart',
      none: 'won’t join',
    },
    newServer: 'New server',
    voters: 'Voters',
    learners: 'Learners',
    asLearner: (id: string) => `${id} as a learner (not counted)`,
    addAnother: 'Add a server',
    catchUp: 'Catch up as a learner first',
    phases: {
      copy: (ids: Ids) => [
        `${withVerb(ids, 'receives', 'receive')} the log`,
        'a learner doesn’t count yet',
      ],
      learners: () => ['Change the learners', 'the voters stay the same'],
      joint: () => ['Joint: old + new', 'both sets must agree'],
      new: () => ['New', 'the old set no longer counts'],
      add: (ids: Ids) => [
        `Add ${and(ids)}`,
        'it counts towards majorities as soon as the entry is stored',
      ],
      remove: (ids: Ids) => [`Remove ${and(ids)}`, 'it no longer counts once the entry is stored'],
    },
  },
  majorities: {
    first: 'Group 1',
    second: 'Group 2',
    pickFirst: (needed: number, all: number) =>
      `Select a majority of the servers: any ${needed} of ${all}.`,
    pickSecond: 'Now select a second majority.',
    avoid: (ids: Ids) => `Can you do it without ${or(ids)}?`,
    shared: (ids: Ids) => `${and(ids)} ${ids.length === 1 ? 'is' : 'are'} in both groups.`,
    always: (left: number, needed: number) =>
      `Two majorities always overlap: the first leaves out only ${left}, and the second needs ${needed}.`,
    again: 'Try other groups',
  },
  bet: {
    title: 'Which servers are enough?',
    ask: (index: number) => `Select enough servers to commit entry ${index}.`,
    about: (old: Ids, next: Ids) =>
      `The members are changing from ${old.join(', ')} to ${next.join(', ')}.`,
    servers: 'Entry is on',
    leads: (id: string) => `${id} is the leader, so it already has the entry.`,
    has: 'has it',
    check: 'Check my choice',
    right: 'Yes. Each set has a majority.',
    wrong: {
      old: 'No. There is no majority in the old set.',
      new: 'No. There is no majority in the new set.',
      both: 'No. Neither set has a majority.',
    },
    lacks: (more: number, ids: Ids) => `You also need ${someOf(more, ids)}.`,
    spare: (ids: Ids) => `You could even leave out ${or(ids)}.`,
    doubt: (count: number, all: number) => `Is ${count} of ${all} always enough?`,
    apart:
      'That is a majority of all voters, but the old and new sets are counted separately. Try these groups.',
    example: (ids: Ids, answer: string) => `${ids.join(' ')}: ${answer}`,
    examples: { enough: 'enough', few: 'too few', open: '?' },
    all: 'Show all answers',
    show: 'Try it in the run',
    goOn: 'Go on',
    again: 'Try another group',
    tried: (ids: Ids) =>
      `The run was rewound to when the entry was added. Only ${and(ids)} stayed on the leader’s side of the network.`,
    outcomes: {
      open: (id: string, index: number) => `${id} has not marked entry ${index} as committed yet.`,
      committed: (id: string, index: number) => `${id} has committed entry ${index}.`,
      helped: (id: string, index: number) =>
        `${id} has committed entry ${index}, but the entry has also reached servers that you did not choose.`,
      stuck: (id: string, index: number) =>
        `Every server that you chose has entry ${index}, but ${id} still cannot commit it.`,
      deposed: (id: string) => `${id} has lost leadership in the meantime.`,
    },
  },
};

export type MembershipChangeWords = typeof enMembershipChange;
