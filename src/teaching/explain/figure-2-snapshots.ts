import { editable, line, mark, ofAll, silent, type Procedure } from './pseudocode.js';

/** Snapshots (§7, Figure 13) and client sessions (D§6.3). */
export const SNAPSHOTS: readonly Procedure[] = [
  {
    id: 'snapshots',
    head: 'to compact the log, on any server:',
    lines: ofAll('snapshots', [
      editable(
        ['snapshot-state'],
        silent(1, 'save the state as of lastIncludedIndex, with its configuration'),
      ),
      line(
        1,
        'delete the entries up to lastIncludedIndex',
        'snapshots',
        'snapshot-taken',
        (f) => `lastIncludedIndex = ${f.lastIncludedIndex}`,
      ),
      editable(['loads-snapshot'], silent(1, 'after a restart: load the state from the snapshot')),
      line(
        1,
        'on AppendEntries: skip what the snapshot covers',
        ['append-entries-2', 'append-entries-4'],
        'append-accepted',
        ({ prevLogIndex, snapshot = 0 }) =>
          prevLogIndex < snapshot ? `${prevLogIndex} < ${snapshot}` : null,
      ),
      silent(1, 'on the leader:'),
      line(
        2,
        'if nextIndex ≤ lastIncludedIndex: send InstallSnapshot',
        'snapshots',
        'snapshot-sent',
        (f) => `${f.nextIndex} ≤ ${f.lastIncludedIndex}`,
      ),
      line(
        2,
        'on reply: raise matchIndex to lastIncludedIndex',
        'snapshots',
        'snapshot-acknowledged',
        (f) => `matchIndex[${f.follower}] = ${f.matchIndex}`,
      ),
    ]),
  },
  {
    id: 'install-snapshot',
    head: 'InstallSnapshot(term, leaderId, lastIncludedIndex, lastIncludedTerm, data):',
    lines: ofAll('snapshots', [
      line(
        1,
        'if term < currentTerm: return',
        'snapshots',
        'snapshot-refused',
        (f) => `${f.term} < ${f.currentTerm}`,
      ),
      line(
        1,
        'leader ← leaderId; convert to follower',
        ['followers-1', 'candidates-3'],
        'leader-recognised',
        (f) => (f.bySnapshot ? `leader = ${f.leader}` : null),
      ),
      editable(
        ['old-snapshot'],
        line(
          1,
          'if lastIncludedIndex ≤ commitIndex: return',
          'snapshots',
          ['snapshot-ignored', 'snapshot-installed'],
          (f) => {
            if (f.kind === 'snapshot-installed')
              return f.despite === 'old' ? mark(false, 'true') : 'false';
            return f.lastIncludedIndex <= f.commitIndex
              ? `${f.lastIncludedIndex} ≤ ${f.commitIndex}`
              : mark(false, 'false');
          },
        ),
      ),
      editable(
        ['keeps-entries'],
        line(
          1,
          'keep later entries only if the log has the last included one',
          'snapshots',
          'snapshot-installed',
          (f) => (f.despite === 'old' ? null : mark(f.despite === undefined, `kept = ${f.kept}`)),
        ),
      ),
      line(
        1,
        'state ← data; commitIndex, lastApplied ← lastIncludedIndex',
        'snapshots',
        'snapshot-installed',
        (f) => `commitIndex = ${f.lastIncludedIndex}`,
      ),
    ]),
  },
  {
    id: 'sessions',
    head: 'to apply a command with (client, sequence), on every server:',
    lines: ofAll('sessions', [
      line(1, 'if the client has no session: open one', 'sessions', 'client-registered'),
      editable(
        ['duplicate'],
        line(
          1,
          'if sequence ≤ last sequence of the client: skip it',
          'sessions',
          'duplicate-skipped',
        ),
      ),
      editable(
        ['records-session'],
        silent(1, 'else: execute it; save sequence and reply in the session'),
      ),
      editable(
        ['snapshot-sessions'],
        silent(1, 'sessions are part of the state, also in snapshots'),
      ),
    ]),
  },
];
