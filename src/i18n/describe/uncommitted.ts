import type { Led, Uncommitted } from '../../teaching/explain/uncommitted.js';
import { commandInText } from '../short.js';
import { say, type SayingsOf } from '../texts.js';
import { counted, waitsFor } from './capabilities/situations.js';

type Of<Kind extends Uncommitted['kind']> = Uncommitted & { readonly kind: Kind };

const short = <Entry extends Uncommitted>(e: Entry) => ({
  ...e,
  command: commandInText(e.command),
});

const title = (e: Uncommitted) => say(e.isCommitted ? 'unaware' : 'uncommitted', short(e));

/** Neither the selected node nor the current leader knows of an earlier leader's commit. */
const earlier = (e: Led) => (e.isCommitted ? [say('committed-before', e)] : []);

/** Why an entry is not committed: a title, then its reasons. */
const reasons = {
  leaderless: (e: Of<'leaderless'>) => [
    title(e),
    say(e.isCommitted ? 'nobody-tells' : 'leader-needed', e),
  ],
  untold: (e: Of<'untold'>) => [title(e), say('leader-tells', e)],
  replaced: (e: Of<'replaced'>) => [title(e), say('other-entry', e)],
  lacking: (e: Of<'lacking'>) => [title(e), say('no-entry', e)],
  'few-copies': (e: Of<'few-copies'>) => [
    title(e),
    ...earlier(e),
    say('must-be-on', e),
    say(e.copies === 1 ? 'own-copy' : 'copies', e),
  ],
  compacted: (e: Of<'compacted'>) => [title(e), say('in-snapshot', e)],
  removed: (e: Of<'removed'>) => [title(e), say('not-a-member', e)],
  'few-voters': (e: Of<'few-voters'>) => {
    const isWithheld = waitsFor(e) === null && e.entryTerm < e.term;
    return [
      title(e),
      ...earlier(e),
      ...(isWithheld
        ? [say('from-earlier-term', e)]
        : [say(e.counts.length > 1 ? 'needs-both' : 'needs-voters', e), ...counted(e)]),
    ];
  },
  'earlier-term': (e: Of<'earlier-term'>) => [
    e.isCommitted ? title(e) : say('withheld', short(e)),
    say('from-earlier-term', e),
    ...earlier(e),
  ],
};

export type UncommittedSaying = SayingsOf<typeof reasons>;

export function uncommittedSayings(entry: Uncommitted): readonly UncommittedSaying[] {
  return (reasons[entry.kind] as (entry: Uncommitted) => readonly UncommittedSaying[])(entry);
}
