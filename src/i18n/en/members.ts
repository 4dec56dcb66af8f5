type Ids = readonly string[];

const joinWith = (word: string) => (ids: Ids) =>
  ids.length < 2 ? ids.join('') : `${ids.slice(0, -1).join(', ')} ${word} ${ids.at(-1)}`;
const [and, or] = [joinWith('and'), joinWith('or')];
const withVerb = (ids: Ids, one: string, several: string) =>
  `${and(ids)} ${ids.length === 1 ? one : several}`;

/** The diagrams of a membership change, the form that starts one, and the quorum quiz. */
export const enMembers = {
  sets: { old: 'Old', new: 'New', only: 'Voters' },
  count: (count: number, size: number) => `${count} of ${size}`,
  /** The heading of a set's tally, and what can follow its count. */
  tally: {
    title: (set: string, count: string) => `${set}: ${count}`,
    enough: ', enough',
    notYet: ', not yet',
    tooFew: ', too few',
    for: (id: string) => ` for ${id}`,
    reply: ' in reach',
    idle: 'not counted now',
    majority: 'majority',
    copies: (index: number) => `entry ${index}`,
    /** The name of a set, where the entry has no line of its own. */
    about: (set: string, index: number) => `${set}, entry ${index}`,
    inWords: (set: Ids, ids: Ids, needed: number) =>
      `A majority of ${and(set)} is ${needed}. Counted: ${and(ids) || 'none'}.`,
  },
  both: 'in both sets',
  uses: 'uses',
  steps: { old: 'old', joint: 'old + new', new: 'new', none: 'none', other: 'other' },
  usesInWords: (sets: readonly Ids[]) => `its voters are ${sets.map(and).join(', together with ')}`,
  parts: { learner: 'learner', outsider: 'outside', removed: 'removed' },
  noTimer: 'no timer',
  entries: (has: number, of: number) => `${has} of ${of} ${of === 1 ? 'entry' : 'entries'}`,
  three: {
    title: 'Three steps keep the two sets from deciding separately',
    direct: 'Straight from the old set to the new one',
    /** Servers can be at different steps. */
    now: (leader?: string) => (leader === undefined ? 'now' : `${leader} is here`),
    decide: (ids: Ids) => `${ids.join(', ')} ${ids.length === 1 ? 'decides' : 'decide'}`,
    agree: 'both sets must agree',
  },
  actions: {
    change: 'Change the members',
    bet: 'Bet: which servers are enough?',
    shutDown: (id: string) => `Shut down ${id}`,
  },
  plan: {
    headline: (leaving: Ids, joining: Ids) =>
      `${[leaving.length > 0 && withVerb(leaving, 'leaves', 'leave'), joining.length > 0 && withVerb(joining, 'joins', 'join')].filter(Boolean).join('; ') || 'Choose the members'}.`,
    hint: 'Press a server to add or remove it. Nothing happens until you start the change.',
    allVote: 'Every server is already a voter. Nothing happens until you start the change.',
    tags: { stays: 'Remove', leaves: 'Keep', joins: 'Undo', outside: 'Add' },
    statusLabels: { stays: 'stays', leaves: 'leaves', joins: 'joins', outside: 'not a voter' },
    title: 'Which majorities does the change need?',
    voters: 'Choose voters',
    learners: 'Choose learners',
    way: 'How to change',
    ways: { joint: 'Joint consensus', direct: 'Directly (unsafe)', single: 'One at a time' },
    order: 'Remove unresponsive servers first, then add new ones. Remove healthy servers last.',
    phases: {
      copy: (ids: Ids) => [
        `${withVerb(ids, 'receives', 'receive')} the log`,
        'a learner doesn’t count yet',
      ],
      learners: () => ['Change the learners', 'the voters stay the same'],
      joint: () => ['Old + new', 'both sets must agree'],
      new: () => ['New', 'the old set no longer counts'],
      add: (ids: Ids) => [`Add ${and(ids)}`, 'it counts at once'],
      remove: (ids: Ids) => [`Remove ${and(ids)}`, 'it stops counting at once'],
    },
    catchUp: 'Join as a learner first, so an empty log doesn’t hold up commits',
    can: 'It can be done now.',
    just: 'The change can be made now, but with no server to spare.',
    vital: (ids: Ids) => `${and(ids)} must keep replying.`,
    stuck: (step: number) => `It would get stuck at step ${step}.`,
    silent: (leader: string, ids: Ids) => `${leader} cannot get a reply from ${or(ids)}.`,
    cannot: 'It cannot start now.',
    noLeader: 'Only a running leader can change the membership.',
    otherWay:
      'This method is shown only for comparison. To use it, switch it on in the run’s setup.',
    underWay: 'The change is in progress.',
    done: 'The change is committed.',
    removed:
      'Shut down removed servers: they may not know they were removed and may keep starting elections.',
    start: 'Start the change',
    first: 'Start the first change',
    next: 'Start the next change',
    anyway: 'Try it anyway',
    cancel: 'Cancel',
    close: 'Close',
    bet: 'Start with a bet',
    spare: 'Add a server',
    restart: 'Start a larger cluster',
    restarts:
      'The simulator can’t add a server without changing this run’s history, so start a new cluster.',
    products:
      'The simulation always follows the paper: a server uses a configuration as soon as it stores the entry, and can vote for a candidate outside its configuration. A real etcd server waits until the entry is applied, and hashicorp/raft denies its vote to servers that it does not know.',
  },
  bet: {
    ask: (index: number) => `Select enough servers to commit entry ${index}.`,
    about: (old: Ids, next: Ids) =>
      `The members are changing from ${old.join(', ')} to ${next.join(', ')}.`,
    servers: 'Entry is on',
    leads: (id: string) => `${id} is the leader, so it already has the entry.`,
    has: 'has it',
    check: 'Yes, commit it',
    right: 'Yes. Each set has a majority.',
    wrong: {
      old: 'No. There is no majority in the old set.',
      new: 'No. There is no majority in the new set.',
      both: 'No. Neither set has a majority.',
    },
    lacks: (more: number, ids: Ids) =>
      `You also need ${more === 1 ? or(ids) : more === ids.length ? and(ids) : `${more} of ${and(ids)}`}.`,
    spare: (ids: Ids) => `You could even leave out ${or(ids)}.`,
    doubt: (count: number, all: number) => `Is ${count} of ${all} always enough?`,
    apart:
      'That is a majority of all voters, but the old and new sets are counted separately. Try these groups.',
    examples: { enough: 'enough', few: 'too few', open: '?' },
    all: 'Show all answers',
    show: 'Try it in the run',
    goOn: 'Go on',
    again: 'Bet again',
    tried: (ids: Ids) =>
      `The run was rewound to when the entry was added. Only ${and(ids)} stayed on the leader’s side of the network.`,
    outcomes: {
      open: (id: string, index: number) => `${id} has not committed entry ${index} yet.`,
      committed: (id: string, index: number) => `${id} has committed entry ${index}.`,
      helped: (id: string, index: number) =>
        `${id} has committed entry ${index}, but the entry has also reached servers that you did not choose.`,
      stuck: (id: string, index: number) =>
        `Every server that you chose has entry ${index}, but ${id} still cannot commit it.`,
      deposed: (id: string) => `${id} has lost leadership in the meantime.`,
    },
  },
};

export type MemberWords = typeof enMembers;
