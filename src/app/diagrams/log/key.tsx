import { Check, X } from 'lucide-react';
import { Suspense } from 'react';
import { propertiesOf } from '../../../core/safety/safety-state.js';
import { useMessages, useSlice, useUntold } from '../../ui/app-context.js';
import { Explained } from '../../ui/glossary-term.js';
import { ToFold } from '../../features/state-machine/lazy.js';

const STATES = ['committed', 'stored', 'kept', 'missing'] as const;

/** A line below the logs that explains the cells and shows whether the safety properties hold. */
export function LogKey({ empty }: { readonly empty: boolean }) {
  const { log } = useMessages();
  const untold = useUntold();
  const folds = useSlice(({ moment }) => moment.world.capabilities.includes('snapshots'));
  return (
    <div className="log-key">
      {empty ? (
        <p className="empty">{untold.has('log') ? log.untold : log.empty}</p>
      ) : (
        <CellKey tabIndex={-1} />
      )}
      {!untold.has('promises') && <Promises />}
      <Suspense>{folds && <ToFold />}</Suspense>
    </div>
  );
}

/** Explains the cells. Items that do not fit are left out. */
export function CellKey({ tabIndex = 0 }: { readonly tabIndex?: number }) {
  const { log } = useMessages();
  const isDown = useSlice(({ moment }) =>
    moment.world.servers.some(({ status }) => status === 'down'),
  );
  // The rarest kind of cell needs its explanation most.
  const states = isDown ? [...new Set(['kept', ...STATES] as const)] : STATES;
  return (
    <ul>
      {states.map((state) => (
        <li key={state}>
          <i className={`swatch ${state}`} />
          <Explained field={state} tabIndex={tabIndex}>
            {log[state]}
          </Explained>
        </li>
      ))}
    </ul>
  );
}

/** The safety properties of Figure 3, and those that capabilities add, as one item. Pointing at it shows their names. */
function Promises() {
  const { safety } = useMessages();
  const violations = useSlice((state) => state.moment.safety.violations);
  const properties = propertiesOf(useSlice(({ moment }) => moment.world.capabilities));
  const broken = properties.filter((one) => violations.some(({ property }) => property === one));
  const holds = broken.length === 0;
  const Sign = holds ? Check : X;
  return (
    <p
      className={`promises ${holds ? '' : 'broken'}`}
      title={properties.map((one) => safety.properties[one]).join('\n')}
    >
      <Sign aria-hidden="true" />{' '}
      {holds
        ? safety.hold(properties.length)
        : safety.broken(broken.map((one) => safety.properties[one]))}
    </p>
  );
}
