import { formatMs } from '../format-ms.js';
import { formatDurationRange } from '../short-command-formats.js';
import { enHeadlines } from './headlines.js';
import { enMessageLabels } from './message-labels.js';
import { enVerdicts } from './verdicts.js';
import { enBugNames } from './bug-names.js';
import { enGreeting } from './greeting.js';
import { enCommandLabels, enRunEditLabels } from './command-labels.js';
import { enStory } from './story.js';
import { enLogAnnotations } from './log-annotations.js';
import { enClientStatus } from './client-status.js';
import { enMessageDescriptions } from './message-descriptions.js';
import { enCapabilityLabels } from './capability-labels.js';

/** Names the source of a list of sections. In the code, `§` refers to the Raft paper, and `D§` to Ongaro's dissertation. */
const nameSources = (sections: string) =>
  sections.replace(/^§/, 'Raft paper §').replaceAll('D§', 'Raft thesis §');

/** The text of the first screen; the rest is in `src/i18n/catalogs`. Other languages have the same structure. */
export const en = {
  language: 'en' as 'en' | 'zh',
  title: 'Raftarium: Raft, live in your browser',
  facts: enHeadlines,
  verdicts: enVerdicts,
  bugNames: enBugNames,
  commandLabels: enCommandLabels,
  runEditLabels: enRunEditLabels,
  story: enStory,
  logAnnotations: enLogAnnotations,
  clientStatus: enClientStatus,
  messageDescriptions: enMessageDescriptions,
  capabilityLabels: enCapabilityLabels,

  preset: {
    'memory-only': 'Minimal, memory only',
    unsafe: 'unsafe',
  },
  roles: {
    leader: 'Leader',
    candidate: 'Candidate',
    preCandidate: 'Pre-candidate',
    follower: 'Follower',
    down: 'Down',
    unreachable: 'Unreachable',
  },
  term: (n: number) => `term ${n}`,
  sections: nameSources,
  cited: (rule: string, list: string) => `${rule}, ${nameSources(list)}`,
  newCluster: 'new cluster',

  missing: {
    part: 'This part of the page could not be loaded. The run continues.',
    away: 'The website cannot be reached. The run continues.',
    again: 'Try again',
  },

  top: {
    exit: 'Exit',
    home: 'Raftarium: back to free play',
    embedHome: 'Raftarium: back to the original content',
    appearance: 'Language and appearance',
    bugCount: (count: number) => `${count} bugs`,
    edited: (count: number) => (count === 1 ? '1 line changed' : `${count} lines changed`),
    loss: (percent: number) => `${percent}% message loss`,
    randomFaults: 'Random faults',
    skip: 'Skip to the controls',
    nodes: (count: number) => (count === 1 ? '1 server' : `${count} servers`),
    language: 'Language',
    themes: { title: 'Colours', light: 'Light', dark: 'Dark' },
    text: { title: 'Text size', smaller: 'Smaller text', larger: 'Larger text' },
    present: 'Presenter mode',
    /** The short label for presenter mode in the top bar. */
    nextInClass: 'Continue',
    myClass: 'My class',
    presentWord: 'Present',
    presenterWindow: 'Lecturer’s window',
    menu: 'Menu',
    /** The label of the link from an embedded frame to the full page. */
    wholePage: 'Whole page',
  },

  /** The name of each mode, displayed beside the Exit button. */
  modes: {
    partition: 'Partition',
    'by-hand': 'By hand',
    members: 'Change the members',
    quiz: 'Quiz',
    counterexample: 'Counterexample',
    demonstration: 'Show how',
    predict: 'Predict',
    viewpoint: (id: string) => `What ${id} knows`,
    comparison: 'With and without',
    detour: 'Trying something',
    live: 'Running servers',
    scenario: 'Scenario',
    challenge: 'Challenge',
    lesson: 'Lesson',
    numberedLesson: (number: number) => `Lesson ${number}`,
    recording: 'Recording',
    simulated: (ms: string) => `Simulated from ${ms} ms`,
  },

  client: {
    sendTo: (id: string) => `Send to ${id}`,
    command: 'Client’s request',
    server: 'Server that gets the request',
    send: 'Send',
    errors: {
      empty: 'Enter a request: SET x = 5, GET x or DEL x.',
      'too-long': 'Use at most 40 characters. For example: SET x = 5.',
      'unknown-verb': 'Start with SET, GET, ADD or DEL, as in SET x = 5.',
      'no-key': 'Which key? Try SET x = 5, GET x or DEL x.',
      'no-value': 'Which value? Try SET x = 5.',
      'no-number': 'ADD needs a whole number, as in ADD x 1.',
      extra: 'Use one key and one value, each a single word: SET x = 5.',
    },
    down: (id: string) => `${id} is down and cannot take a request.`,
  },

  stage: {
    label: 'Cluster',
    nodes: 'Servers',
    messages: 'Messages in flight',
    noMessages: 'No messages in flight.',
    electionIn: 'election in',
    heartbeatIn: 'heartbeat in',
    panicked: 'threw an error',
    nothingKept: 'nothing on disk',
    lastSeen: 'as last seen',
    leadsByReport: 'as others report',
    unknownRole: 'Role unknown',
    unlogged: 'not recorded',
    unloggedOutcome: 'no winner recorded',
    neverSeen: 'never connected',
    nobody: 'none',
    tally: {
      votes: (count: number, of: number) => `${count} of ${of} ${of === 1 ? 'vote' : 'votes'}`,
      counted: (count: number, of: number) => `${count} of ${of} counted`,
      preVotes: (count: number, of: number) =>
        `${count} of ${of} ${of === 1 ? 'pre-vote' : 'pre-votes'}`,
      ofOld: (count: string) => `old: ${count}`,
      ofNew: (count: string) => `new: ${count}`,
      needs: (needed: readonly number[]) => `needs ${needed.join(' and ')}`,
      of: (id: string, tally: string) => `${id} has ${tally}`,
      elected: 'elected',
      split: 'split',
      lost: 'cannot win',
      open: (counts: readonly string[], needs: string) => `${counts.join(', ')}, ${needs}`,
      decided: (counts: readonly string[], result: string) => `${counts.join(', ')}: ${result}`,
    },
    side: {
      servers: (count: number, of: number) => `${count} of ${of}`,
      voters: (count: number, of: number) => `${count} of ${of} ${of === 1 ? 'voter' : 'voters'}`,
      connected: (count: string) => `${count} connected:`,
      majority: 'a majority',
      noMajority: 'no majority',
      of: (ids: readonly string[]) => `Side with ${ids.join(', ')}`,
      inWords: (ids: readonly string[], count: string, verdict: string) =>
        `Side with ${ids.join(', ')}. ${count} ${verdict}`,
    },
    majorityOf: (leader: string) => `${leader}’s majority`,
    countedBy: (leader: string) => `Counted by ${leader}`,
    asVotes: (votes: number) => `as ${votes} ${votes === 1 ? 'vote' : 'votes'}`,
    clockAt: (rate: string) => `Clock ${rate}`,
    linkQuality: (texts: readonly string[]) => texts.join(', '),
    linkLoss: (percent: number) => `${percent}% loss`,
    countedTwice: 'Counted twice',
    overlap: {
      stored: (command: string) => `Stored ${command}`,
      voted: (leader: string) => `Voted for ${leader}`,
      both: 'is in both',
    },
    groupInWords: (title: string, ids: readonly string[]) => `${title}: ${ids.join(', ')}`,
    groups: 'Groups of servers',
    frozen: 'frozen',
    nodeLabel: (id: string, role: string, term: number | null, ...details: readonly string[]) =>
      [id, role, term === null ? '' : `term ${term}`, ...details].filter(Boolean).join(', '),
    withQuestionMark: (write: string) => `${write} with a question mark`,
    inPicture: (facts: string) => `In the picture: ${facts}`,
    electionLeft: (ms: string) => `election in ${ms} ms`,
    heartbeatLeft: (ms: string) => `heartbeat in ${ms} ms`,
    leaseLeft: (ms: string) => `lease ends in ${ms} ms`,
    noLease: 'no lease',
    clients: 'Clients',
  },

  view: {
    title: 'Views of the run',
    names: { cluster: 'Cluster', replication: 'Replication', 'space-time': 'Space-time' },
  },

  logView: { title: 'Logs or values', names: { logs: 'Logs', values: 'Values', roles: 'Roles' } },

  /** The greeting for newcomers: what Raft is for, and what the cluster is doing. */
  greeting: {
    story: enGreeting,
    pressPlay: 'Press Play.',
    startLesson: 'Learn Raft in 30 minutes',
    continueLesson: 'Continue learning Raft',
  },

  /** The opening text of a counterexample that has not started to play. */
  counterexample: {
    ofBug: (name: string) => `This run shows the bug “${name}”.`,
    ofEdits: (count: number) =>
      `This run shows what goes wrong with the edited ${count === 1 ? 'rule' : 'rules'}.`,
    editsSay: (rules: readonly string[]) =>
      `Every server follows ${new Intl.ListFormat('en').format(rules.map((rule) => `“${rule}”`))}. `,
    howToGoOn: 'Press Play to watch the run, or go through it step by step.',
  },

  duration: (ms: number) => (ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`),

  headline: {
    quiet: {
      skipped: (duration: string) => `Skipped ${duration} in which nothing new happened.`,
      heartbeats: (leaders: string) => `${leaders} kept sending heartbeats.`,
      elections: (candidates: string, count: number) =>
        `${candidates} started ${count === 1 ? 'one more election' : `${count} more elections`} without winning.`,
      preVotes: (nodes: string) => `${nodes} kept asking for pre-votes.`,
      unlogged: (duration: string) => `Skipped ${duration} in which no step is recorded.`,
      atRest: 'Nothing will change until you act.',
    },
    /** The buttons that open the cure for a cycle of elections. */
    cures: {
      'pre-vote': 'See how pre-vote helps',
      'split-vote': 'See how a tie ends',
      'slow-network': 'See how longer timeouts help',
    },
    waitsForEntries: (node: string, leader: string) =>
      `${node} waits for ${leader}’s entries before it takes over.`,
    logTooOld: (node: string) => `${node}’s log is too far behind to win.`,
    label: 'What is happening',
    at: (ms: string, sentences: readonly string[]) => `${ms} ms: ${sentences.join(' ')}`,
    broken: (what: string, why: string) => `${what}. ${why}`,
    /** Formats a verdict and its compared values, to be appended to the headline. */
    verdict: (parts: readonly string[]) => `(${parts.join('; ')})`,
    ask: 'Why?',
    showCauses: 'Show the causes',
    stillInFlight: (node: string) =>
      `The entries that ${node} has already sent are still on their way.`,
    bypassesSnapshot: (nodes: readonly string[]) =>
      `Discarded entries are still on their way to ${nodes.join(', ')}. If ${nodes.length === 1 ? 'it restarts' : 'they restart'} now, ${nodes.length === 1 ? 'it' : 'they'} may catch up without the snapshot.`,
    start: 'the start',
    atTime: (ms: string) => `${ms} ms`,
    watchFromStart: 'Watch from the start',
    cutOff: (node: string) => `Cut off ${node}`,
    dropOldEntries: 'Drop the old messages',
    dropFrom: (node: string) => `Drop ${node}’s messages`,
  },

  messageLabels: enMessageLabels,
  messages: {
    andMore: (count: number) => `and ${count} more`,
    dropAll: 'Drop all',
    lost: 'lost on the way',
    refused: 'connection refused',
    reset: 'connection reset',
    noReply: 'no reply',
    withRoute: (from: string, to: string, label: string) => `${from}→${to}: ${label}`,
    vote: (term: number, index: number, lastTerm: number) =>
      index === 0
        ? `term ${term} · empty log`
        : `term ${term} · log ends at ${index}, t${lastTerm}`,
    reply: (term: number) => `reply · term ${term}`,
    heartbeat: (term: number) => `heartbeat · term ${term}`,
    entries: (what: string, prev: number) => `${what} at index ${prev + 1}`,
    matches: (index: number) => `matches up to index ${index}`,
    noMatch: (index: number) => `no match at index ${index}`,
    staleTerm: (term: number) => `term ${term} is higher`,
    forwarded: (command: string) => `client: ${command}`,
    transfer: (term: number) => `take over · term ${term}`,
    snapshot: (index: number) => `snapshot up to index ${index}`,
  },

  log: {
    title: 'Replicated log',
    committed: 'known to be committed',
    stored: 'stored',
    term: 'term',
    voted: 'voted',
    name: 'log',
    index: 'index',
    onDiskExcept: 'on disk, or',
    memoryOnly: 'only in memory',
    behind: (entries: number) => `${entries} behind`,
    folded: (count: number) => `${count} ${count === 1 ? 'entry' : 'entries'}`,
    endsAt: (index: number) => `ends at ${index}`,
    endsAtShort: (index: number) => `to ${index}`,
    conflictAt: (index: number) => `conflict at ${index}:`,
    entryAt: (index: number) => `entry ${index}:`,
    deletedBy: (ids: readonly string[]) => `${ids.join(', ')} deleted`,
    andMore: (count: number) => `and ${count} more`,
    numberIsTerm: 'cells show terms',
    fold: (from: number, to: number) => `entries ${from} to ${to}, folded: show them`,
    commit: 'commit',
    match: 'match',
    next: 'next',
    markOf: (mark: string, id: string) => `${mark} for ${id}`,
    empty: 'No entries yet.',
    noEntry: 'none',
    check: {
      question: (index: number, term: number) => `entry ${index}, from term ${term}?`,
      match: 'match',
      no: 'no',
    },
    deleted: 'deleted',
    contentsUnknown: 'The file does not say what is in the logs.',
    cutOff: 'cut off',
    row: (id: string, role: string, entries: number, terms: readonly string[], isCutOff: boolean) =>
      `${id}${role && `, ${role}`}${isCutOff ? ', cut off' : ''}: ${entries === 0 ? 'no entries' : `${entries} ${entries === 1 ? 'entry' : 'entries'}; ${terms.join(', ')}`}`,
    termOfEntries: (from: number, to: number, term: number | null) =>
      `${from === to ? `entry ${from}` : `entries ${from} to ${to}`} from ${term === null ? 'an unknown term' : `term ${term}`}`,
    committedUpTo: (index: number) =>
      index === 0 ? 'knows of no commit' : `committed up to ${index}`,
    /** Labels a log entry with its server, for screen reader users, who cannot see its row. */
    cellOf: (node: string, cell: string) => `${node}, ${cell}`,
    cell: (index: number, command: string, term: number, state: string) =>
      `index ${index}: ${command}, term ${term}, ${state}`,
    looks: { committed: 'solid', stored: 'dashed' },
    states: {
      committed: 'known to be committed',
      stored: 'stored',
      kept: 'on disk',
      seen: 'as last seen',
    },
  },

  safety: {
    title: 'Safety rules',
    hold: 'Safety holds',
    panicked: 'Safe, but the code crashed',
    staleRead: 'A read was stale',
    impossibleDisks: 'Started from impossible disks',
    broken: (properties: readonly string[]) =>
      properties.length === 1
        ? `Broken: ${properties.join()}`
        : `${properties.length} safety rules are broken`,
    properties: {
      'election-safety': 'Election Safety',
      'leader-append-only': 'Leader Append-Only',
      'log-matching': 'Log Matching',
      'leader-completeness': 'Leader Completeness',
      'state-machine-safety': 'State Machine Safety',
      'fresh-reads': 'Read Freshness',
      'exactly-once': 'Exactly Once',
    },
    violatedAt: (name: string) => `${name} is violated`,
    at: (ms: string) => `at ${ms} ms`,
  },

  playback: {
    stopped: 'stopped',
    title: 'Playback',
    play: 'Play',
    pause: 'Pause',
    paused: 'Paused',
    awaitsPlay: 'Paused until you press Play',
    back: 'One step back',
    step: 'One step forward',
    speed: 'Speed',
    start: 'To the start',
    /** Formats a playback speed, given in simulated ms per real ms. */
    speedName(speed: number): string {
      if (speed === 1) return 'real time';
      return speed < 1 ? `${Math.round(1 / speed)}× slower` : `${speed}× faster`;
    },
    slower: 'slower',
    faster: 'faster',
    skipQuiet: 'Skip quiet periods',
    stepSize: 'Step through',
    stepSizes: { round: 'Rounds', message: 'Single messages', event: 'Every event' },
    time: 'Simulated time',
    recordedTime: 'Time since the servers were first seen',
    stops: 'Stops on the timeline',
    stop: (n: number, name: string, ms: string) => `Stop ${n}: ${name}, at ${ms} ms`,
    timeline: 'The run so far',
    undo: 'Undo',
    redo: 'Redo',
    withAction: (button: string, action: string) => `${button}: ${action}`,
    wholeRun: 'Whole run',
    requests: {
      answered: 'answered',
      refused: 'refused',
      unanswered: 'without an answer',
      open: 'still waiting',
      count: (count: number, status: string) => `${count} ${status}`,
      summary: (counts: readonly string[]) => `Requests: ${counts.join(', ')}`,
    },
    /** Labels under the timeline. */
    markers: {
      start: 'Start',
      end: 'End',
      sent: (request: string) => `${request} sent`,
      requests: (n: number) => `${n} requests`,
      committed: (request: string) => `${request} committed`,
      entriesCommitted: (first: number, last: number): string =>
        first === last ? `entry ${last} committed` : `${last - first + 1} entries committed`,
      catchUp: (id: string) => `${id} catches up`,
      election: (id: string) => `${id} asks for votes`,
      elections: (n: number) => `${n} elections`,
      elected: (id: string) => `${id} elected`,
      crash: (id: string) => `${id} crashes`,
      unreachable: (id: string) => `${id} unreachable`,
      restart: (id: string) => `${id} restarts`,
      snapshot: 'snapshot',
      partition: 'partition',
      cut: 'link cut',
      heal: 'healed',
    },
    timelineLabel: (ms: string, term: number, leader: string) =>
      `${ms} ms so far, term ${term}, ${leader === '' ? 'no leader' : `${leader} leads`}`,
    leads: (term: number, leader: string) => `term ${term} · ${leader} leads`,
    election: (term: number) => `term ${term} · election`,
    noLeader: 'no leader',
    hidden: 'Paused while the tab was hidden.',
  },

  share: {
    title: 'Share',
  },

  branches: {
    title: 'Branches',
    count: (n: number): string => (n === 1 ? '1 branch' : `${n} branches`),
    first: 'First run',
    number: (n: number) => `Branch ${n}`,
  },

  /** The panel's tabs. */
  tabs: {
    story: 'Story',
    inspect: 'Inspect',
    rules: 'Rules',
    title: 'Details',
    show: 'Show details',
    hide: 'Hide',
    votes: 'Votes',
    roles: 'Roles',
    members: 'Members',
  },

  invalidMs: (min: number, max: number) =>
    `Enter a whole number from ${formatMs(min)} to ${formatMs(max)} ms.`,

  /** The actions, and the reasons why one can be impossible. */
  actions: {
    title: 'Actions',
    more: 'More',
    names: {
      crashLeader: 'Crash leader',
      restart: 'Restart',
      partition: 'Partition',
      heal: 'Heal',
      clusterSize: 'Number of servers',
      changeMembers: 'Change the members',
      predict: 'Predict each decision',
      meet: 'Time out all at once',
      spread: 'Time out one at a time',
      byHand: 'Choose each event by hand',
      crash: 'Crash',
      timeOut: 'Time out',
      heartbeat: 'Heartbeat',
      askAgain: 'Ask for votes again',
      cutOff: 'Cut off',
      freeze: 'Freeze',
      thaw: 'Thaw',
      wipe: 'Wipe disk',
      takeSnapshot: 'Take a snapshot',
      makeLeader: 'Make leader',
      remove: 'Remove',
      cut: 'Cut',
      deliver: 'Deliver now',
      drop: 'Drop',
      delay: 'Delay',
      duplicate: 'Duplicate',
    },
    restart: (id: string) => `Restart ${id}`,
    reasons: {
      noLeader: 'There is no leader right now.',
      nobodyDown: 'No server is down.',
      noCuts: 'No link is cut.',
      noLinks: 'A single server has no links.',
      noTimers: 'No election timer is running.',
      notRunning: 'This server is not running.',
      nothingApplied: 'This server has no applied entries in its log. Send a request first.',
      isLeader: 'This server is already the leader.',
      notVoter: 'Only a voter can become leader.',
      transferring: 'The leader is already transferring its leadership.',
      notMember: 'This server is not a member of the cluster.',
      lastMember: 'A cluster needs at least one server.',
      lost: 'This message is already lost.',
      onlySimulated: 'This only works in the simulation.',
      noRestart: 'A web page cannot start a process. Restart the server in its terminal.',
      noFaults: 'The server was started without --allow-faults.',
    },
  },

  settings: {
    range: formatDurationRange,
  },

  draft: {
    discard: 'Discard draft',
    useRun: 'Discard draft, use this run',
    restore: 'Restore draft',
  },
  sheets: {
    'break-it': 'Break it',
    connect: 'Connect to running servers',
    logs: 'Ask about any logs',
    setup: 'Setup',
    help: 'Help',
    scenarios: 'Scenarios',
    lessons: 'Lessons',
    make: 'Write or edit a lesson',
    assign: 'Set an exercise on logs',
    exercise: 'Exercise',
    results: 'Check a class’s results',
    class: 'Plan a class',
  },

  close: 'Close',
};

export type Words = typeof en;
