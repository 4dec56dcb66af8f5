import { useWords } from '../../ui/app-context.js';
import { GlossaryTerm } from '../../ui/glossary-term.js';

const CELL_STATES = ['stored', 'committed'] as const;

/** Explains dashed and solid entries. Items that do not fit are left out. */
export function CellStateLegend({
  tabIndex = 0,
  explainsNumbers = false,
}: {
  readonly tabIndex?: number;
  readonly explainsNumbers?: boolean;
}) {
  const { log } = useWords();
  return (
    <ul>
      {CELL_STATES.map((state) => (
        <li key={state}>
          <i className={`swatch log-entry t1 ${state}`} />
          <GlossaryTerm field={state} tabIndex={tabIndex}>
            {log[state]}
          </GlossaryTerm>
        </li>
      ))}
      {explainsNumbers && <li>{log.numberIsTerm}</li>}
    </ul>
  );
}
