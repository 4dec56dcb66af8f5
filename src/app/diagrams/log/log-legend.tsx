import { findLeader } from '../../../core/simulation/world.js';
import { votesAndLogMarksWords } from '../../../i18n/catalogs/votes-and-log-marks.js';
import { useAppState, useCatalogWords, useWords } from '../../ui/app-context.js';
import { termColorClass } from '../../ui/formatting.js';
import { GlossaryTerm } from '../../ui/glossary-term.js';

const CELL_STATES = ['committed', 'stored', 'kept'] as const;

/** Explains the cells, in the colour of the newest entry. Items that do not fit are left out. */
export function CellStateLegend({ tabIndex = 0 }: { readonly tabIndex?: number }) {
  const { log } = useWords();
  const { snapshot } = useCatalogWords(votesAndLogMarksWords);
  const term = useAppState(({ moment: { world } }) => {
    const entries = (findLeader(world) ?? world.servers[0])?.node.log;
    return entries?.has(entries.length) ? Math.max(1, entries.at(entries.length).term) : 1;
  });
  const hasSnapshots = useAppState(({ moment }) => moment.world.capabilities.includes('snapshots'));
  return (
    <ul className={termColorClass(term)}>
      {CELL_STATES.map((state) => (
        <li key={state}>
          <i className={`swatch ${state}`} />
          <GlossaryTerm field={state} tabIndex={tabIndex}>
            {log[state]}
          </GlossaryTerm>
        </li>
      ))}
      {hasSnapshots && (
        <li>
          <i className="swatch snapshot" /> {snapshot}
        </li>
      )}
      <li>{log.fromTerm(term)}</li>
    </ul>
  );
}
