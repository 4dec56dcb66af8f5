import type { Lost } from '../../core/server/server.js';
import { say } from '../texts.js';
import type { Of } from './capabilities/parts.js';

const part = (what: Lost) => {
  if (typeof what === 'string') {
    return say(({ currentTerm: 'the-term', votedFor: 'the-vote', log: 'the-log' } as const)[what]);
  }
  return say(what.newest === 1 ? 'newest-entry' : 'newest-entries', what);
};

export const lost = (loses: readonly Lost[]) => {
  const last = loses.at(-1);
  const count = typeof last === 'object' ? loses.length - 1 + last.newest : loses.length;
  return say('is-lost', { loses, parts: loses.map(part), count });
};

/** Phrases about processes, their disks, clocks and timers. */
export const processes = {
  killed: (f: Of<'killed'>) => {
    const title = say(f.by === 'you' ? 'you-crashed' : 'crashes', f);
    const { snapshot } = f;
    const disk =
      snapshot === undefined
        ? say(f.entries === 0 ? 'disk-without-entries' : 'disk-with-entries', f)
        : say('disk-with-snapshot', { ...f, snapshot, entries: f.entries - snapshot });
    return f.loses.length === 0 ? [title, disk] : [title, lost(f.loses), disk];
  },
  panicked: (f: Of<'panicked'>) => [say('panicked', f), say('own-error', f)],
  restarted: (f: Of<'restarted'>) => [
    say(f.by === 'you' ? 'you-restarted' : 'is-restarted', f),
    f.snapshot === undefined
      ? say(f.entries === 0 ? 'log-is-empty' : 'finds-entries', f)
      : say('finds-snapshot', { ...f, snapshot: f.snapshot, entries: f.entries - f.snapshot }),
  ],
  wiped: (f: Of<'wiped'>) => [
    say(f.by === 'you' ? 'you-wiped' : 'is-wiped', f),
    say('disk-gone', f),
    say('not-survived', f),
  ],
  frozen: (f: Of<'frozen'>) => [
    say(f.by === 'you' ? 'you-froze' : 'is-frozen', f),
    say('stands-still', f),
  ],
  thawed: (f: Of<'thawed'>) => [
    say(f.by === 'you' ? 'you-thawed' : 'is-thawed', f),
    say(f.waiting === 0 ? 'nothing-queued' : 'queue-arrives', f),
  ],
  'timed-out-by-hand': (f: Of<'timed-out-by-hand'>) => [
    say(f.by === 'you' ? 'you-expired-timer' : 'timer-expired', f),
  ],

  'beat-by-hand': (f: Of<'beat-by-hand'>) => [
    say(f.by === 'you' ? 'you-made-beat' : 'made-to-beat', f),
  ],
  'clock-set': (f: Of<'clock-set'>) => [
    say(f.rate === 1 ? 'clock-is-usual' : 'clock-runs-at', f),
    say('new-timers-follow', f),
  ],
  'timers-met': (f: Of<'timers-met'>) =>
    f.nodes.length === 1
      ? [say('one-timer-set', f)]
      : [say('timers-meet', f), say('unless-reset', f)],
  'timers-spread': (f: Of<'timers-spread'>) =>
    f.nodes.length === 1
      ? [say('one-timer-drawn', f)]
      : [say('timers-spread', f), say('first-may-win', f)],
};
