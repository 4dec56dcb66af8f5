import type { LogAnswerPhrase } from '../describe/log-answers.js';
import { defineEnglishTemplates } from './grammar.js';

/** Texts for the answers to a question about logs, and for errors in the entered logs. */
export const enLogAnswers = defineEnglishTemplates<LogAnswerPhrase>()({
  'empty-log': 'an empty log',
  log: 'the log [{terms}]',
  'only-earlier': 'only {earlier}',
  'one-entry': 'entry {first}',
  entries: 'entries {first} to {last}',

  possible: 'These logs can occur.',
  impossible: 'These logs cannot occur.',
  'impossible-if-shared': 'These logs cannot occur if all servers share {earlier}.',
  'assumes-shared': 'The answers assume that all servers share {earlier}.',
  'earlier-term': 'No term is given for {earlier}, so it uses term {term}.',
  'probably-impossible': 'These logs probably cannot occur with these currentTerms.',
  'search-incomplete':
    'The search found no way to reach them, but it can miss one when six or seven servers have different currentTerms.',
  tenures: 'Here is one way, with {count} {count|election|elections}.',
  'no-tenures': 'Every cluster starts with empty logs.',
  'majority-not-safe':
    'Entry {index} from term {term} is on {copies} of {size} servers, and can still be lost.',

  'terms-fall':
    'In {server}’s log, entry {index} is from term {term} and follows one from term {previousTerm}. Terms in a log never decrease.',
  'log-matching':
    '{server} and {other} both have entry {index} from term {term}, but differ at index {differsAt}. Log Matching says that all earlier entries must be the same.',
  'different-commands':
    '{server} and {other} both have entry {index} from term {term}, but with different commands. A term has only one leader, and it creates only one entry for each index.',
  'two-starts':
    'Term {term} starts at index {index} in {server}’s log, and at index {otherIndex} in {other}’s. A term has only one leader, so it starts at only one index.',
  'term-ahead':
    '{server} has an entry from term {term}, but its currentTerm is only {currentTerm}.',
  'leader-lacks':
    '{server} has entry {index} from term {term}, but {other}, the leader of that term, does not. A leader never deletes its own entries.',
  'leader-behind':
    '{leader} needed {needed} of {size} votes to become leader, but {newer} have more up-to-date logs and cannot have voted for it.',
  'no-majority':
    'The leader of term {term} started with {log} and needed {needed} of {size} votes. But {count} servers must already have had more up-to-date logs, {newer}, because no later leader can have sent them those entries.',
  'needs-later-term':
    'They need a leader in term {term} or later, but no majority has reached that term.',
  'sent-after-election':
    'The leader of term {term} started with {log} and needed {needed} of {size} votes. So at least one of the more up-to-date logs {newer} got its last entry after that election, and no leader before term {laterTerm} can have sent it.',
  'entry-needs-votes':
    '{server} has an entry from term {term}, so {needed} of {size} servers must have voted in that term.',
  'too-few-earlier-terms':
    'Some leaders must have replicated old entries without leaving any of their own, and there are too few unused terms for them before term {term}.',
  'too-few-terms':
    'Later leaders must have replicated old entries without leaving any of their own, and there are too few unused terms for those leaders.',
  'low-term': 'Some server must have voted or received entries in a term above its currentTerm.',
  'low-term-with-leader':
    'The logs alone can occur, but not with these currentTerms and {leader} as the leader of its term.',
  'pair-possible':
    '{server}’s log can occur together with {other}’s, if the other logs are ignored.',
  'pair-impossible': '{server}’s log cannot occur together with {other}’s.',

  'tenure-won': '{leader} wins term {term} with votes from {voters}.',
  appends: 'It appends {entries}.',
  'appends-nothing': 'It appends nothing.',
  sends: 'It sends its log up to index {index} to {followers}.',

  winners: '{winners} can win the next election.',
  'no-winner': 'No server can win an election until a crashed server restarts.',
  wins: '{candidate} can win: it gets {granted} of {size} votes.',
  loses: '{candidate} cannot win: it gets {granted} of {size} votes, and needs {needed}.',
  'must-reach-term':
    '{late} must first reach term {term}, because a voter rejects requests from terms below its own.',
  'votes-in-term':
    'These are the votes in term {term}. A candidate in a lower term may have to time out several times to get them.',
  'vote-own-vote': '{candidate} votes for itself.',
  'vote-later-term':
    '{voter} votes for {candidate}: {candidate}’s last entry is from term {candidateTerm}, and {voter}’s is only from term {voterTerm}.',
  'vote-longer-log':
    '{voter} votes for {candidate}: both logs end in term {voterTerm}, and {candidate}’s is longer ({candidateLength} entries against {voterLength}).',
  'vote-same-log': '{voter} votes for {candidate}: their logs are the same.',
  'vote-empty-voter': '{voter} votes for {candidate}: {voter}’s log is empty.',
  'vote-earlier-voter': '{voter} votes for {candidate}: {voter} has only {earlier}.',
  'vote-earlier-candidate':
    '{voter} rejects {candidate}: {candidate} has only {earlier}, and {voter} has more.',
  'vote-earlier-term':
    '{voter} rejects {candidate}: {voter}’s last entry is from term {voterTerm}, and {candidate}’s is only from term {candidateTerm}.',
  'vote-shorter-log':
    '{voter} rejects {candidate}: both logs end in term {voterTerm}, and {voter}’s is longer ({voterLength} entries against {candidateLength}).',
  'vote-empty-candidate':
    '{voter} rejects {candidate}: {candidate}’s log is empty, and {voter}’s is not.',
  'vote-voter-crashed': '{voter} has crashed and does not vote.',
  'vote-candidate-crashed': '{candidate} has crashed and cannot start an election.',

  safe: '{Entries} from term {term} {count|is|are} safe.',
  'may-be-lost': '{Entries} from term {term} may be lost.',
  'will-be-lost': '{Entries} from term {term} will be lost.',
  'all-servers-have': 'Every server has {count|it|them}, so every winner of an election will too.',
  'all-winners-have':
    'Only {leaders} can win the next election or a later one with their present logs, and each has {count|it|them}.',
  'holders-cannot-win':
    'Only {holders} {copies|has|have} {count|it|any of them}. Such a log stays less up to date than those of {leaders}, so it never gets {needed} of {size} votes.',
  rival: '{rival} can win the next election without {count|it|them}.',
  'later-rival': '{rival} cannot win now, but can win a later election without {count|it|them}.',
  'may-be-committed': 'A leader may have marked {count|it|them} as committed.',
  'on-no-majority':
    'No majority has {count|it|them}, so no leader can have marked {count|it|them} as committed.',
  'late-majority':
    'No leader can have marked {count|it|them} as committed: the leader of term {laterTerm} won without {count|it|them}, so {count|it|they} reached no majority in term {term}, and no entry after {count|it|them} is committed either.',
  'others-behind':
    'A voter compares the last term, then the length. {others} can win only after a leader has sent {count|it|them} entries, and a log that lacks a safe entry always stays too far behind to win.',
  assumption:
    'This assumes that no message is in flight, that no deposed leader still acts, and that crashed servers restart.',

  'no-logs': 'Type the terms of each log, such as 1 1 2 | 1 1 | 1 3. Write - for an empty log.',
  'text-too-long':
    'This text is too long. The limit is {maxTextLength} characters and {maxRows} rows. Paste only the logs.',
  'too-many-servers': 'There are {count} logs, and the limit is {maxServers}.',
  'in-line': 'Line {line}: {cause}',
  'in-log': '{server}’s log: {cause}',
  'too-many-entries': 'There are {count} entries, and the limit is {maxEntries}.',
  'index-too-high':
    'These logs start at index {written}, and the limit is {maxFirstIndex}. Subtract the same number from every index.',
  'no-log-column':
    'This text has no logs, only values such as one index for each server. The answers need the term of every entry, as in “S1: 1 1 2”.',
  'servers-as-columns':
    'This table has a column for each server. Give each server a row instead, as in “S1: 1 1 2”.',
  'or-remark': '{advice} Write a remark in words at the end of its row, after //.',
  'not-a-term':
    '“{written}” was not understood. Write each term as a whole number from 1 to {maxTerm}, as in “S1: 1 1 2”.',
  'no-terms':
    'The entries of “{written}” have no terms, and differ from another log. Give each its term, as in “S1: 1(a) 2(b)”.',
  'terms-missing':
    'The terms are missing from “{written}”. Give each entry its term, as in “S1: 1(E1) 2(E2)”.',
  'unclear-term-row':
    'If “{written}” gives the terms of the entries, remove it and give each entry its term, as in “S1: 1(a) 2(b)”. If it gives the servers’ current terms, call it “currentTerm”.',
  'unclear-leader':
    'It is unclear whether “{written}” marks the current leader. If it does, write just “leader”. Otherwise, remove it.',
  'not-a-log':
    '“{written}” was not understood as a log or a setting. If it has a server’s log, write it like the others, as in “S1: 1 1 2”. Otherwise, remove it.',
  hole: '“{written}” has a gap, so it was not read. Give a term for every entry up to the last, as in “1 1 2”. If all logs start later, remove the gap and add a line such as “index: 10 11 12”.',
  pairs:
    '“{written}” seems to have pairs of numbers that cannot be read. Write every entry in the same way, or write only the terms, as in “S1: 1 1 2”.',
  'pair-order':
    'Which number in “{written}” is the term? To answer, add “(index, term)”, “(term, index)” or “(term, command)” to the text.',
  'pair-indexes':
    'The indexes in this log do not fit. All logs must start at the same index, and count up without a gap.',
  'several-lists':
    '“{written}” has code or several lists where one log was expected. Give each server a line with only its name and terms, as in “S1: 1 1 2”.',
  'after-terms':
    '“{written}” comes after the entries. Put a role or a current term before the colon, as in “S1 (leader, term 4): 1 1 2”.',
  'other-columns':
    'The columns of “{written}” were not understood. Remove the heading, and give each server a row with only its name and terms, as in “S1: 1 1 2”. Add lines such as “currentTerm: 4” and “crashed: S2”.',
  'unclear-entries':
    'It is unclear which numbers in “{written}” are entries, and which belong to another column. Put each log in brackets, as in “[1 1 2]”, and write - in each empty cell.',
  'number-beside-list':
    'In “{written}”, a number stands apart from the log, and may or may not be an entry. Say what it is, as in “S1 term=3 log=[1,1,2]”, or write it with the other entries.',
  'unclear-label':
    'It is unclear what “{written}” says about this server now. Change it to “leader”, “follower” or “crashed”, as in “S1 (leader): 1 1 2”.',
  'no-name':
    'It is not clear which server “{written}” belongs to. Start every log with a name and a colon, as in “S1: 1 1 2”.',
  'unknown-title':
    '“{written}” was not understood as the title of a column. Call the column of names “Server”.',
  'log-as-number':
    'In “{written}”, the log could be a length or a term. Write its terms in brackets, as in “log=[1,1,3]”.',
  'bad-name':
    'Give each server its own name of at most {maxNameLength} characters, such as “S1”, in place of “{written}”.',
  'entries-as-objects':
    'Entries written as objects, such as “{written}”, cannot be read. Write only their terms, as in “S1: 1 1 2”.',
  'given-twice':
    '“{written}” is given twice. Give each name and setting once, as in “S1: 1 2 | S2: 1 | currentTerm: 4”.',
  'unclear-empty-log':
    'Does “{written}” include an empty log? Write - for one, as in “S1: 1 2 | S2: -”, or remove the empty part.',
  'unclear-commands':
    'The commands in “{written}” were not understood. Give every entry one command or leave them all out, as in “S1: 1(add) 2(mov)”.',
  'bad-current-terms':
    'Give one currentTerm for all servers, or one for each, from {count} to {maxTerm}, as in “currentTerm: 4”.',
  'unknown-server':
    'No log is named “{written}”. Use a name as its row has it, as in “S1: 1 2 | S2: 1 | leader: S1”.',
  'two-leaders': 'Mark only one server as the leader, as in “leader: S1”.',

  'read-as-digits':
    '{written} was read as {spaced}. For terms above 9, put a comma after each term.',
  'read-as-one-term':
    '{written} was read as one entry. Put spaces between the terms of several entries.',
  'header-skipped':
    'The row that counts from {first} was read as indexes. If it is a log, give it a server’s name.',
  'header-kept': '“{written}” was read as a log. If it lists the indexes, start it with “index:”.',
  'crashed-as-log': '“{written}” was read as a log. If it lists servers, put S before each number.',
  'first-column-as-names': 'The first number of each row was read as the server’s number.',
  'first-column-as-terms':
    'The first number of each row was read as a term. If it belongs to the name, put a colon after it. Give current terms as “currentTerm: 4”.',
  'named-by-order': 'S1 was taken to be the first log, S2 the second, and so on.',
  'pairs-as-logs':
    'Each pair of numbers was read as a log with two entries, and not as a last term and index.',
  'outer-empty-log': 'A separator at the start or end of a line was read as adding an empty log.',
  'margin-skipped':
    'The dashes or empty cells before the logs were skipped, so each log starts at entry 1.',
  'empty-row-skipped': 'An empty row was skipped. Write - for an empty log.',
  'columns-skipped': '{count|This column was|These columns were} left out: {columns}.',
  'line-skipped': '“{written}” is not a log, and was skipped.',
  'unread-line': '“{written}”',
  'unread-name': '“{written}”, which may not be the name of a voting server',
  'unread-in-row': '“{written}”, in the row of {server}',
  'read-as-leader': 'The server marked “{written}” was taken to be the leader now.',
  'read-as-crashed': 'The server marked “{written}” was taken to be down now.',
  'placeholder-skipped':
    'Every log starts with “{written}”, which was skipped as a placeholder for index 0.',
  'term-assumed': 'The entries have no terms, so all were given term 1.',
  'numbers-as-terms':
    'The numbers were read as terms. If they are indexes, write each entry’s term instead.',
  'term-first': 'The first number of each pair was read as the term.',
  'term-second': 'The second number of each pair was read as the term.',
  'names-in-run': 'A run calls these servers {servers}, in the order of their rows.',
  'indexes-in-run': 'A run counts entries from 1, so your entry 0 is its entry 1.',
  'logs-added':
    'A cluster needs three servers. Elections and safety also depend on the {count|log|logs} of {servers}, which {count|is|are} missing.',
});
