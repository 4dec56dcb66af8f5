import { say } from '../../texts.js';
import { countedInBoth, ending, lastHeard, share, short, type Of } from './parts.js';

/** Phrases about pre-vote, CheckQuorum, leadership transfer and reads. */
export const leadership = {
  'pre-vote-started': (f: Of<'pre-vote-started'>) =>
    f.term <= f.currentTerm
      ? [say('starts-election', f), say('same-term', f)]
      : [
          say('asks-first', f),
          say(f.waited > 0 ? 'timer-ran-out' : 'timer-ran-out-at-once', {
            ...f,
            ms: Math.round(f.waited),
          }),
          say('stays-in-term', f),
        ],
  'pre-vote-granted': (f: Of<'pre-vote-granted'>) => [
    say('would-vote', f),
    say('would-vote-because', f),
    say('is-no-vote', f),
    ...(f.resetsTimer ? [say('timer-reset-wrong', f)] : []),
  ],
  'pre-vote-refused': (f: Of<'pre-vote-refused'>) => {
    switch (f.reason) {
      case 'stale-term':
        return [say('would-not-vote-term', f)];
      case 'has-leader':
        return f.leader === f.node
          ? [say('would-not-vote-leads', f), say('leader-is-active', f)]
          : [
              say('would-not-vote-hears', { ...f, heard: lastHeard(f) }),
              say('leader-is-active', f),
            ];
      case 'log-behind':
        return [
          say('would-not-vote-log', f),
          say('logs-ended', {
            ...f,
            theirs: ending(f.lastLogIndex, f.lastLogTerm),
            own: ending(f.ownLastLogIndex, f.ownLastLogTerm),
          }),
          say('later-log', f),
        ];
    }
  },
  'pre-vote-counted': (f: Of<'pre-vote-counted'>) => [
    ...(countedInBoth(f) ?? [say(f.granted ? 'counts-support' : 'hears-no-support', f)]),
    ...(f.despite === undefined ? [] : [say('support-as-vote-wrong', f)]),
  ],

  'stepped-down': (f: Of<'stepped-down'>) =>
    f.rule === 'members'
      ? [say('steps-down-removed', f), say('led-until-committed', f)]
      : [
          say('steps-down-alone', {
            ...f,
            within: Math.round(f.within),
            share: share(f.heard, f.clusterSize, f),
          }),
          say('could-not-commit', f),
        ],

  'transfer-by-hand': (f: Of<'transfer-by-hand'>) => [
    say(f.by === 'you' ? 'you-transfer' : 'is-to-transfer', f),
  ],
  'transfer-started': (f: Of<'transfer-started'>) => [
    say('hands-over', f),
    say(f.missing === 0 ? 'successor-is-ready' : 'successor-lacks', f),
    say('takes-no-commands', f),
  ],
  'timeout-now-sent': (f: Of<'timeout-now-sent'>) => [
    say('tells-to-start', f),
    say(f.despite === undefined ? 'need-not-wait' : 'successor-behind-wrong', f),
  ],
  'timeout-now-ignored': (f: Of<'timeout-now-ignored'>) => [
    say('ignores-transfer', f),
    say(f.term === f.currentTerm ? 'has-no-timer' : 'is-in-other-term', f),
  ],
  'transfer-given-up': (f: Of<'transfer-given-up'>) => [
    say('gives-up-transfer', f),
    say('has-not-taken-over', { ...f, ms: Math.round(f.waited) }),
  ],

  'read-taken': (f: Of<'read-taken'>) => [
    say('notes-read-index', short(f)),
    say('confirms-first', f),
  ],
  'read-waits': (f: Of<'read-waits'>) => [
    say('cannot-read-yet', short(f)),
    say('knows-no-commit', f),
  ],
  'read-confirmed': (f: Of<'read-confirmed'>) => [
    say('can-read', { ...short(f), share: share(f.heard, f.clusterSize, f) }),
    say(f.despite === undefined ? 'nothing-newer' : (`read-${f.despite}-wrong` as const), f),
  ],
  'read-by-lease': (f: Of<'read-by-lease'>) => [
    say('reads-by-lease', { ...short(f), left: Math.floor(f.left) }),
    say(
      f.despite === undefined ? 'nobody-else-until-then' : (`read-${f.despite}-wrong` as const),
      f,
    ),
  ],
  'read-locally': (f: Of<'read-locally'>) => [
    say('reads-locally', short(f)),
    say('may-be-stale', f),
  ],
};
