/** The questions that the headline asks while the outcome of an election, a write or the like is pending. */
export const enOpeningHeadlines = {
  'who-is-elected': 'Who will be elected leader?',
  'who-takes-over': 'Who takes over?',
  'who-leads': 'Who will lead?',
  'can-stay-leader': 'Can {leader} stay leader?',
  'can-take-over': 'Can {to} take over?',
  'elections-failed': '{nodes} {count|keeps|keep} starting elections that nobody wins.',
  'faults-are-on': 'Random faults are on.',
  'can-cope': 'Can the cluster cope?',

  'can-commit-it': 'Can {leader} commit {count|it|them}?',
  'can-commit-write': 'Can {leader} commit {command}?',
  'can-survive': 'Can {count|it|they} survive the election?',
  'can-answer': 'Can {leader} answer?',
  'can-answer-read': 'Can {leader} answer {command}?',
  'was-elected': '{leader} won.',
  'can-commit-no-op': 'Can it commit its no-op?',
  'can-leader-commit-no-op': 'Can {leader} commit its no-op?',
  'can-commit-change': 'Can {leader} commit the change?',

  'can-catch-up': 'Can {count|it|they} catch up?',
  'can-servers-catch-up': 'Can {nodes} catch up?',
  'elections-unanswered': '{nodes} keeps starting elections, but hears too few replies.',
  'depose-each-other': '{nodes} keep deposing each other.',
  'keeps-forcing-elections': '{nodes} keeps forcing new elections.',
  'followers-force-elections': 'Followers keep timing out and forcing new elections.',
} as const;
