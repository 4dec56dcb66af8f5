import { Check, X } from 'lucide-react';
import { Suspense } from 'react';
import { checkedProperties } from '../../../core/safety/safety-state.js';
import { useWords, useAppState, useUnrecordedFields } from '../../ui/app-context.js';
import { GlossaryTerm } from '../../ui/glossary-term.js';
import { StateMachineViewButton } from '../../features/state-machine/lazy.js';

const CELL_STATES = ['committed', 'stored', 'kept', 'missing'] as const;

/** A line below the logs that explains the cells and shows whether the safety properties hold. */
export function LogLegend({ empty }: { readonly empty: boolean }) {
  const { log } = useWords();
  const unrecordedFields = useUnrecordedFields();
  const hasSnapshots = useAppState(({ moment }) => moment.world.capabilities.includes('snapshots'));
  return (
    <div className="log-key">
      {empty ? (
        <p className="empty">{unrecordedFields.has('log') ? log.contentsUnknown : log.empty}</p>
      ) : (
        <CellStateLegend tabIndex={-1} />
      )}
      {!unrecordedFields.has('promises') && <SafetyStatus />}
      <Suspense>{hasSnapshots && <StateMachineViewButton />}</Suspense>
    </div>
  );
}

/** Explains the cells. Items that do not fit are left out. */
export function CellStateLegend({ tabIndex = 0 }: { readonly tabIndex?: number }) {
  const { log } = useWords();
  const isAnyNodeDown = useAppState(({ moment }) =>
    moment.world.servers.some(({ status }) => status === 'down'),
  );
  // The rarest kind of cell needs its explanation most.
  const states = isAnyNodeDown ? [...new Set(['kept', ...CELL_STATES] as const)] : CELL_STATES;
  return (
    <ul>
      {states.map((state) => (
        <li key={state}>
          <i className={`swatch ${state}`} />
          <GlossaryTerm field={state} tabIndex={tabIndex}>
            {log[state]}
          </GlossaryTerm>
        </li>
      ))}
    </ul>
  );
}

/** The safety properties of Figure 3, and those that capabilities add, as one item. Pointing at it shows their names. */
function SafetyStatus() {
  const { safety } = useWords();
  const violations = useAppState((state) => state.moment.safety.violations);
  const properties = checkedProperties(useAppState(({ moment }) => moment.world.capabilities));
  const broken = properties.filter((name) => violations.some(({ property }) => property === name));
  const holds = broken.length === 0;
  const Icon = holds ? Check : X;
  return (
    <p
      className={`promises ${holds ? '' : 'broken'}`}
      title={properties.map((name) => safety.properties[name]).join('\n')}
    >
      <Icon aria-hidden="true" />{' '}
      {holds
        ? safety.hold(properties.length)
        : safety.broken(broken.map((name) => safety.properties[name]))}
    </p>
  );
}
