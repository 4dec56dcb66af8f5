/** The reasons about processes, timers, links, clients and real servers. */
export const enFaultReasons = {
  'link-was-cut': 'Its link was cut.',
  'was-dropped': 'It was dropped on the way.',
  'lost-by-chance': 'The network may lose any message.',
  'no-answer-in-a-second': 'No reply came within a second.',
  'nothing-listened': 'Nothing was listening at {to}.',
  'connection-broke': 'The connection broke: {to} went down before it replied.',
  'disk-gone': '{node}’s term, vote and log are gone. Raft assumes that a server never loses them.',
  'is-silent': '{node} sends and receives nothing until it restarts.',
  'stands-still':
    'The process is paused: incoming messages queue up, and no timer expires until it resumes.',
  'nothing-queued': 'No messages were queued.',
  'queue-arrives': '{waiting} {waiting|message was|messages were} queued while it was frozen.',
  'request-may-end-early': 'An AppendEntries need not reach the end of the log.',
  'new-timers-follow': 'This applies to timers set from now on.',
  'only-this-timeout': 'This changes only the running countdown.',
  'set-time-is-gone':
    'A new timeout replaces the one that was set. This is how a leader prevents elections.',
  'unless-reset': 'A leader’s message or a granted vote can still reset one of these timers.',
  'first-may-win':
    'This gives one server a chance to win before another one times out. Random timeouts serve the same purpose.',
  'cut-loses-messages': 'Messages on a cut link are lost.',
  'no-link-cut': 'All links are up.',
  'lost-between-groups': 'From now on, messages between the groups are lost.',
  'may-lose': 'It will not arrive, and its sender is not told.',
  'may-delay': 'Later messages can now overtake it.',
  'may-duplicate': 'A second copy is now on its way.',
  'nothing-listens': 'Nothing is listening there.',
  'values-may-be-old': '{node}’s own values may be old, so it does not answer a read itself.',
  'only-leader-takes':
    'Only a leader accepts requests, so a follower forwards them to its last known leader.',
  'new-nodes':
    'Its servers know nothing of the previous cluster, which stays in this run’s history.',
  'entry-limit': 'A leader sends at most {count} {count|entry|entries} per request.',
  'restart-first': 'Restart it first.',
  'thaw-first': 'Thaw it first.',
  'wait-or-choose': 'Send it again once there is a leader.',
  'finds-entries':
    'It still has {entries} {entries|entry|entries}, but does not know yet {entries|whether it is|which are} committed.',
  'finds-snapshot':
    'It still has its snapshot, so it knows that the log is committed up to entry {snapshot}.',
  'saves-commit-index':
    'Its log is marked as committed up to entry {commitIndex}. Unlike Figure 2, this implementation saves that mark on disk.',
  'starts-with':
    'Its log ends at index {entries}, and is marked as committed up to entry {commitIndex}.',
  'nobody-took': 'The server is down, so {command} was not received.',
  'client-cannot-know':
    'No reply arrived, so the client cannot know whether {command} will be carried out.',
  'leader-rule': 'A request must reach a leader.',
  'was-overwritten': 'Another entry was committed at its index.',
  'may-have-happened': 'The request may or may not take effect.',
  'begins-empty': 'It starts with no saved state.',
  'process-or-way-gone':
    'Either its process or the connection is down. Its last known state is shown.',
  'logged-ends':
    '{peer}’s log is behind: it ends with entry {index} from term {logTerm}, and {node}’s ends with entry {ownIndex} from term {ownTerm}.',
  'logged-only':
    'Only what it records is shown. Lines may be missing, and the cluster may have more servers.',
  'logged-no-crash': 'When it stopped is not recorded.',
  'logged-no-reason': 'The reason is not recorded.',
  'logged-no-term': 'Its term is not recorded.',
  'logged-has-leader': 'As far as {node} knows, the cluster still has a leader.',
  'logged-has-voted': 'It has already voted in this term.',
  'logged-log-behind': '{peer}’s log is behind its own.',
  'logged-not-voter': 'It does not know {peer} as a voter.',
} as const;
