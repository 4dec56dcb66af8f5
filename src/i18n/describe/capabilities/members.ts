import { say } from '../../texts.js';
import type { Of } from './parts.js';

const counting = <F extends { readonly learners: readonly string[] }>(f: F) => ({
  ...f,
  count: f.learners.length,
});

const changed = ({ node, how, configuration, before }: Of<'configured'>) => {
  const {
    voters: [voters = [], next],
    learners,
  } = configuration;
  if (next !== undefined)
    return [
      say('goes-by-both', { node }),
      say('two-majorities', { node, old: voters, voters: next }),
    ];
  if (voters.length === 0) return [say('belongs-nowhere', { node })];
  const title = say('goes-by', { node, voters, count: voters.length });
  const [old = [], joined] = before.voters;
  if (joined !== undefined) return [title];
  const moved = [...old, ...voters].filter((id) => old.includes(id) !== voters.includes(id));
  if (moved.length > 1 && how === 'appended')
    return [title, say('switches-directly-wrong', { node })];
  if (moved.length > 0) return [title];
  return learners.length === 0
    ? [say('has-no-learners', { node })]
    : [say('has-learners', counting({ node, learners })), say('learners-do-not-count', { node })];
};

const REASONS = {
  appended: 'counts-at-once',
  received: 'counts-at-once',
  'fell-back': 'configuration-deleted',
  applied: 'counts-once-applied',
} as const;

/** Phrases about membership changes (§6, D§4). */
export const members = {
  'reconfigure-by-hand': (f: Of<'reconfigure-by-hand'>) => [
    say(f.by === 'you' ? 'you-reconfigure' : 'is-to-reconfigure', f),
  ],
  configured: (f: Of<'configured'>) =>
    f.how === 'reported' ? changed(f) : [...changed(f), say(REASONS[f.how], f)],
  'configuration-refused': (f: Of<'configuration-refused'>) => [
    say('refuses-change', f),
    say(`change-${f.reason}`, f),
  ],
  // A learner that has caught up already is promoted in the same event.
  'catch-up-started': (f: Of<'catch-up-started'>) => [
    say('promotes-once-caught-up', counting(f)),
    say('learners-do-not-count', f),
  ],
  'caught-up': (f: Of<'caught-up'>) => [
    say('have-caught-up', counting(f)),
    say('round-was-short', f),
  ],
  'catch-up-failed': (f: Of<'catch-up-failed'>) => [
    say('gives-up-change', f),
    say(`learners-${f.reason}`, counting(f)),
  ],
};
