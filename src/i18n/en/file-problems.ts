import type {
  JsonSyntaxErrorKind,
  ValidationProblem,
} from '../../core/history/validation-problem.js';
import type { LessonProblemKind } from '../../teaching/scenarios/validate-lesson.js';
import { enExpressionErrors } from './expression-errors.js';

type TooManyServers = Extract<ValidationProblem, { readonly kind: 'too-many-servers' }>;

/** Advice for a file that is not valid JSON. */
const jsonErrors: Readonly<Record<JsonSyntaxErrorKind, string>> = {
  'extra-comma': 'there is one comma too many. Delete it.',
  'missing-comma': 'a comma is missing before this point.',
  quotes: 'this quotation mark must be a straight one: ".',
  'full-width': 'this is a full-width mark. Retype it with an English keyboard.',
  space: 'this is not a normal space. Delete it and type a space.',
  comment: 'comments are not allowed in this file. Delete this one.',
  fence: 'this is a Markdown code fence. Delete the lines that start with ```.',
  unfinished: 'the file ends too early. A bracket or quotation mark is not closed.',
};

const lessonProblems: Readonly<Record<LessonProblemKind, string>> = {
  'nothing-to-do': 'The student has nothing to do in this part of the run.',
  'never-there': 'The run never reaches the end of this step.',
  'half-a-question': 'A question needs answers, and answers need a question.',
  'one-answer': 'A question needs at least two answers.',
  'same-answers': 'Two answers have the same text.',
  'not-one-right': 'Exactly one answer must be correct.',
  'same-id': 'Each question, and each of its answers, needs a unique "id".',
  'other-action': 'The button names one action, but carries out another.',
  'more-actions': 'After the button’s action, this step carries out further actions.',
  'nothing-to-score':
    '"scored" has no effect here, because only a question with answers to choose from can count.',
  'no-next-step': '"nextLabel" has no effect here, because no step or ending follows.',
  'only-says': 'A step needs a question or an action.',
  'not-in-all-languages': 'Some text is missing in one of the languages.',
};

/** Errors and warnings about a link or file. */
export const enFileProblems = {
  title: 'Could not open this',
  dismiss: 'Dismiss',
  opening: (percent: number) => `Opening a long run: ${percent}%`,
  stop: 'Stop',
  'not-a-run': 'This is not a Raftarium run.',
  'not-a-class':
    'A class was expected, but a file contains something else, such as a single run. Open that file by itself in Scenarios. To add a run to a class, then choose Share and Add to my class.',
  'empty-class':
    'This link or file contains no items to present. Ask its author for the class’s file.',
  cutClass: (items: number) =>
    `The end of this link is missing. ${
      ['None of the class’s items is complete.', 'Only the first item of the class was opened.'][
        items
      ] ?? `Only the first ${items} items of the class were opened.`
    } Ask for the whole link, or for the class’s file.`,
  noVersion: (current: number) =>
    `This file has no valid version number. Add "raftarium": ${current} as its first field.`,
  'quoted-version': 'The version after "raftarium" must be a number. Remove its quotation marks.',
  damaged: 'This run cannot be read: it is damaged or incomplete.',
  noJson: (line: number, column: number, error?: JsonSyntaxErrorKind) =>
    `Line ${line}, column ${column}: ${
      error === undefined ? 'this is not valid JSON.' : jsonErrors[error]
    }`,
  garbled: (line: number, column: number) =>
    `Line ${line}, column ${column}: this character cannot be read. Save the file as UTF-8, and open it again.`,
  doubleTitle: (ofItem: string, ofRun: string) =>
    `An item has two titles in this file: “${ofItem}” in the list of items, and “${ofRun}” in its run. Both were kept.`,
  newer: (version: number) =>
    `This run was saved by a newer version of Raftarium (file version ${version}). Open it in that version.`,
  tooLarge: (max: string) => `This is too large to open: the limit is ${max}.`,
  tooLong: (events: string, max: string) =>
    `This run has ${events} events; at most ${max} can be opened.`,
  tooFar: (max: string) =>
    `This run cannot be opened at that point, which is more than ${max} events from the start.`,
  noTrace: (file: string, why: string) => `${file}: ${why}`,
  unreadable: {
    empty: 'This file is empty.',
    unknown:
      'This is neither a saved run nor a known kind of trace. To record a trace, see the guide next to “Open your own run”.',
    unidentified:
      'This file mentions Raft, but nothing shows which program wrote it, so it was not checked. If it is from etcd or hashicorp/raft, keep each line whole. For your own Raft, see the guide next to “Open your own run”.',
    packed: 'This gzip file is damaged and cannot be unpacked.',
    damaged: 'This looks like a trace, but none of its lines can be read.',
    unanswered:
      'Every reply in this trace is empty. Either each call is recorded before its handler runs, or no handler fills in its reply.',
    crowded:
      'This recording names more than 300 servers, which is the limit. Check that "node" and "peer" are the same in every line about one server.',
  },
  tooManyServers: ({ count, most, wrong, line, isUndecided }: TooManyServers) =>
    `This run has ${count} servers, but the page can draw at most ${most}. ${
      isUndecided
        ? 'Its check gave no verdict; Raftarium’s judge command explains why.'
        : line === null
          ? 'It was still checked: nothing contradicts Figure 2.'
          : `It was still checked: ${wrong === 1 ? 'one step is' : `${wrong} steps are`} wrong. Start with line ${line}; Raftarium’s judge command explains it.`
    }`,
  notKept: (files: string) => `The page was reloaded, so you need to open ${files} again.`,
  noRoom:
    'This browser cannot save your work, so a reload would lose it. To keep a run or a class, save it as a file in Share.',
  madeRoom:
    'This browser’s storage was full. Your work was saved, but the oldest of your deleted classes can no longer be restored.',
  outgrown:
    'This run has become too long to keep. A reload would lose your latest changes, and a saved file would be too long to open.',
  earlierVersion:
    'Your run had become too long to keep, so the page has gone back to the last version that it could save.',
  setAside: {
    notice: (count: number) =>
      count === 1
        ? 'A saved run did not open. It is kept until you close this tab.'
        : `${count} saved runs did not open. They are kept until you close this tab, and are offered one at a time.`,
    open: 'Open it',
    save: 'Save as a file',
    delete: 'Delete it',
    later: 'Later',
  },
  notFetched: (address: string) =>
    `Nothing could be loaded from ${address}. Either it does not exist, or that site does not let other pages read it. If it exists, download the file and open it here.`,
  wrong: (path: string, needed: string) => `${path}: ${needed} is needed here.`,
  /** Appends the closest valid value to an error about a value that must come from a fixed list. */
  didYouMean: (sentence: string, nearest: string) =>
    `${sentence.slice(0, -1)}; did you mean "${nearest}"?`,
  /** Problems with the steps of a lesson. */
  faults: lessonProblems,
  faultAt: (run: number | null, step: number, fault: string) =>
    `${run === null ? 'Step' : `Run ${run}, step`} ${step}: ${fault}`,
  ignored: (names: readonly string[]) =>
    `Raftarium does not recognise these fields and ignores them: ${names.join(', ')}.`,
  ignoredName: (path: string, nearest: string | null) =>
    nearest === null ? path : `${path} (did you mean "${nearest}"?)`,
  cannotLead: (path: string, cause: string) =>
    `${path}: this server cannot start as the leader. ${cause}`,
  leaderProblems: {
    'unknown-server': 'The cluster has no server with this name. Write a name such as "S1".',
    'not-a-voter': 'It is not one of the "members".',
    'only-voter': 'It is the only voter. Remove "leader", and it will elect itself.',
    'term-zero': 'It is in term 0, which has no leader. Set its "currentTerm" in "disks".',
    'no-own-vote': 'It has not voted for itself. Set its "votedFor" in "disks".',
    'lacks-own-entry': 'Its log lacks an entry from its own term that another server has.',
    'too-few-votes':
      'No majority has voted for it in its term. Set the voters’ "currentTerm" and "votedFor" in "disks".',
    'behind-voters': 'It needs the vote of a server whose log is more up to date than its own.',
  },
  andMore: (count: string) => `and ${count} more`,
  differs: (time: string, events: string, saved: string) =>
    `This run no longer plays exactly as it did when saved. The number of events up to ${time} ms was ${saved}, and is now ${events}.`,
  disks: {
    impossible:
      'Correct Raft cannot produce these disks, so its guarantees do not apply to this run.',
    fallingTerm: (path: string, node: string, index: number, term: number) =>
      `${path}: ${node}’s log falls to term ${term} at index ${index}, but terms in a log never fall.`,
    currentTermTooLow: (path: string, node: string, currentTerm: number, term: number) =>
      `${path}: ${node} is in term ${currentTerm}, but has an entry from term ${term}.`,
    termWithoutMajority: (path: string, node: string, term: number) =>
      `${path}: ${node} has an entry from term ${term}, but no majority has reached that term to elect its leader.`,
    logsDiffer: (path: string, first: string, second: string, index: number, term: number) =>
      `${path}: ${first}’s and ${second}’s logs differ at index ${index}, so they cannot both have entries from term ${term} there or later.`,
    committedWithoutMajority: (path: string, node: string, index: number) =>
      `${path}: ${node}’s entry ${index} is marked as committed, but no majority has it.`,
    more: (count: number) =>
      `The disks have ${count} more ${count === 1 ? 'problem' : 'problems'}.`,
  },
  /** Formats an error in an edited line of Figure 2. `column` counts from 1. */
  line: (path: string, column: number, error: string) => `${path}, character ${column}: ${error}`,
  expressionError: enExpressionErrors,
  unknown: (path: string, nearest: string | null) =>
    `${path}: unknown name${nearest === null ? '.' : `; did you mean "${nearest}"?`}`,
  outOfRange: (path: string, min: string, max: string) =>
    `${path}: a number from ${min} to ${max} is needed here.`,
  tooMany: {
    items: (path: string, count: string, max: string) =>
      `${path}: too many items (${count}); the limit is ${max}.`,
    actions: (path: string, count: string, max: string) =>
      `${path}: too many actions (${count} in total); the limit is ${max}.`,
    characters: (path: string, count: string, max: string) =>
      `${path}: too many characters (${count}); the limit is ${max}.`,
  },
  expected: {
    object: 'an object, { … },',
    list: 'a list, [ … ],',
    pair: 'a pair of numbers such as [150, 300]',
    text: 'text in quotation marks',
    command: 'a command such as "SET x = 5"',
    number: 'a number',
    'whole-number': 'a whole number',
    nothing: 'null, or nothing at all,',
    preset: '"figure-2" or "memory-only"',
    'way-to-read': '"log", "index", "lease" or "local"',
    capability: 'the name of a feature, such as "pre-vote",',
    compatible: 'either "joint-consensus" or "single-server", but not both,',
    members: 'a list of distinct servers in this cluster, such as ["S1", "S2"],',
    client: 'the name of a client, such as "C1",',
    action: 'a command, such as "request" or "kill",',
    branch: 'at least one branch',
    node: 'a server of this cluster, such as "S1",',
    flag: 'true or false,',
    mistake: 'the name of a bug, such as "one-timer",',
    agreement: 'a number of entries that agrees with the other disks',
    'node-or-leader': '"leader" or a server of this cluster, such as "S1",',
    scenario: 'the name of a scenario, such as "figure-8",',
    when: 'exactly one of "at", "by", "never" and "next": true',
    claim: 'exactly one expectation, such as "leader" or "committed",',
    leader: 'null, "any", or a server of this cluster, such as "S1",',
    role: '"leader", "candidate", "follower" or "down"',
    property: 'a property, such as "election-safety", or "any"',
    amount: 'a whole number, or a pair such as [1, 3], the smaller first,',
    nodes: 'a list of servers, such as ["S1", "S2"], or a number of servers',
    diagram: '"cluster" or "logs"',
    'stop-explanation': '"step", "event" or "result"',
    'entry-detail': '"terms" or "commands"',
    'picture-view': '"cluster", "values", "roles", "replication", "space-time" or "text"',
    'picture-mark':
      '"nextIndex", "matchIndex", "commitIndex", "votes", "countdowns", "check", "majorities" or "crown"',
    'page-part': 'a part of the page, such as "log",',
    'class-item': 'exactly one of "run", "logs", "lesson", "scenario" and "comparison"',
    lesson: 'the name of a lesson, such as "leader",',
    logs: 'the text after #logs= in a link, such as "1,1,2/1,1/1",',
    goal: 'at least one goal, such as { "next": true, "role": "leader", "on": 2 },',
  },
  settings: {
    heartbeatInterval: (min: number, max: number) => `a whole number of ms from ${min} to ${max}`,
    electionTimeout: (min: number, max: number) =>
      `a pair of whole numbers of ms from ${min} to ${max}, the smaller first,`,
    latency: (min: number, max: number) =>
      `a pair of whole numbers of ms from ${min} to ${max}, the smaller first,`,
    snapshotAfter: (min: number, max: number) => `a number of entries from ${min} to ${max}`,
    entriesPerRequest: (min: number, max: number) =>
      `a whole number of entries from ${min} to ${max}`,
    loss: (min: number, max: number) => `a fraction from ${min} to ${max}`,
  },
};

export type FileProblemWords = typeof enFileProblems;
