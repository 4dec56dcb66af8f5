import { Bug } from 'lucide-react';
import { useAppState, useWords } from '../../../ui/app-context.js';
import { capitalizeName } from '../../../ui/formatting.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';

/** Names the active bug after a broken run's citation in presenter mode, where the top bar has room only for an icon. */
export function PresentedBugName(): Markup {
  const { bugNames } = useWords();
  const bug = useAppState(({ presenting, moment }) =>
    presenting ? Object.values(moment.world.oddities.mistakes)[0] : undefined,
  );
  if (bug === undefined) return null;
  return (
    <>
      <wbr />
      <span className="cite bug-name">
        <Bug size="1em" aria-hidden="true" /> {capitalizeName(bugNames[bug])}
      </span>
    </>
  );
}
