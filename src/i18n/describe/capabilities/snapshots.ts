import { say } from '../../texts.js';
import { range, short, type Of } from './parts.js';

const logAfter = (f: Of<'snapshot-installed'>) => {
  if (f.despite !== undefined) return [say(`snapshot-${f.despite}-wrong`, f)];
  if (f.kept > 0) return [say('keeps-newer', f)];
  return f.discarded > 0 ? [say('replaces-log', f)] : [];
};

/** Phrases about snapshots (§7) and client sessions (D§6.3). */
export const snapshots = {
  'compact-by-hand': (f: Of<'compact-by-hand'>) => [
    say(f.by === 'you' ? 'you-compact' : 'is-to-compact', f),
  ],
  'snapshot-taken': (f: Of<'snapshot-taken'>) => [
    say('takes-snapshot', {
      ...f,
      range: range(f.lastIncludedIndex - f.entries + 1, f.lastIncludedIndex),
    }),
    say('snapshot-holds', f),
    say('compacts-alone', f),
  ],
  'snapshot-sent': (f: Of<'snapshot-sent'>) => [say('sends-snapshot', f), say('entry-is-gone', f)],
  'snapshot-refused': (f: Of<'snapshot-refused'>) => [
    say('snapshot-term-over', f),
    say('is-in-term', f),
  ],
  'snapshot-ignored': (f: Of<'snapshot-ignored'>) => [
    say('ignores-snapshot', f),
    say(f.lastIncludedIndex <= f.commitIndex ? 'snapshot-is-old' : 'snapshot-new-wrong', f),
  ],
  'snapshot-installed': (f: Of<'snapshot-installed'>) => [
    say(
      f.despite !== undefined && f.kept === 0 && f.discarded > 0
        ? 'loses-log-to-snapshot'
        : 'installs-snapshot',
      f,
    ),
    ...logAfter(f),
    say('takes-state', f),
  ],
  'snapshot-acknowledged': (f: Of<'snapshot-acknowledged'>) => [
    say(f.matchIndex === f.before ? 'hears-from' : 'match-grows', f),
    say('confirms-snapshot', f),
  ],

  'client-registered': (f: Of<'client-registered'>) => [
    say('opens-session', f),
    say('remembers-number', f),
  ],
  'duplicate-skipped': (f: Of<'duplicate-skipped'>) => [
    say('skips-command', short(f)),
    f.first === null
      ? say('has-other-number', f)
      : say('executed-before', { ...f, first: f.first }),
  ],
};
