import {
  editableLine,
  codeLine,
  lineExecution,
  capabilityLines,
  structuralLine,
  type PseudocodeProcedure,
} from './pseudocode-line.js';

/** Snapshots (§7, Figure 13) and client sessions (D§6.3). */
export const SNAPSHOT_AND_SESSION_PROCEDURES: readonly PseudocodeProcedure[] = [
  {
    id: 'snapshots',
    head: 'to compact the log, on any server:',
    lines: capabilityLines('snapshots', [
      editableLine(
        ['snapshot-state'],
        structuralLine(1, 'save the state as of lastIncludedIndex, with its configuration'),
      ),
      codeLine(
        1,
        'delete the entries up to lastIncludedIndex',
        'snapshots',
        'snapshot-taken',
        (f) => `lastIncludedIndex = ${f.lastIncludedIndex}`,
      ),
      editableLine(
        ['loads-snapshot'],
        structuralLine(1, 'after a restart: load the state from the snapshot'),
      ),
      codeLine(
        1,
        'on AppendEntries: skip what the snapshot covers',
        ['append-entries-2', 'append-entries-4'],
        'append-accepted',
        ({ prevLogIndex, snapshot = 0 }) =>
          prevLogIndex < snapshot ? `${prevLogIndex} < ${snapshot}` : null,
      ),
      structuralLine(1, 'on the leader:'),
      codeLine(
        2,
        'if nextIndex ≤ lastIncludedIndex: send InstallSnapshot',
        'snapshots',
        'snapshot-sent',
        (f) => `${f.nextIndex} ≤ ${f.lastIncludedIndex}`,
      ),
      codeLine(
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
    lines: capabilityLines('snapshots', [
      codeLine(
        1,
        'if term < currentTerm: return',
        'snapshots',
        'snapshot-refused',
        (f) => `${f.term} < ${f.currentTerm}`,
      ),
      codeLine(
        1,
        'leader ← leaderId; convert to follower',
        ['followers-1', 'candidates-3'],
        'leader-recognised',
        (f) => (f.bySnapshot ? `leader = ${f.leader}` : null),
      ),
      editableLine(
        ['old-snapshot'],
        codeLine(
          1,
          'if lastIncludedIndex ≤ commitIndex: return',
          'snapshots',
          ['snapshot-ignored', 'snapshot-installed'],
          (f) => {
            if (f.kind === 'snapshot-installed')
              return f.despite === 'old' ? lineExecution(false, 'true') : 'false';
            return f.lastIncludedIndex <= f.commitIndex
              ? `${f.lastIncludedIndex} ≤ ${f.commitIndex}`
              : lineExecution(false, 'false');
          },
        ),
      ),
      editableLine(
        ['keeps-entries'],
        codeLine(
          1,
          'keep later entries only if the log has the last included one',
          'snapshots',
          'snapshot-installed',
          (f) =>
            f.despite === 'old' ? null : lineExecution(f.despite === undefined, `kept = ${f.kept}`),
        ),
      ),
      codeLine(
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
    lines: capabilityLines('sessions', [
      codeLine(1, 'if the client has no session: open one', 'sessions', 'client-registered'),
      editableLine(
        ['duplicate'],
        codeLine(
          1,
          'if sequence ≤ last sequence of the client: skip it',
          'sessions',
          'duplicate-skipped',
        ),
      ),
      editableLine(
        ['records-session'],
        structuralLine(1, 'else: execute it; save sequence and reply in the session'),
      ),
      editableLine(
        ['snapshot-sessions'],
        structuralLine(1, 'sessions are part of the state, also in snapshots'),
      ),
    ]),
  },
];
