import { Play } from 'lucide-react';
import { useId, type ReactNode } from 'react';
import { capabilityWords } from '../../../i18n/catalogs/capabilities.js';
import { CAPABILITY_DEFINITIONS, type CapabilityName } from '../../../core/raft/capabilities.js';
import { useApp, useAppState, useCatalogWords } from '../../ui/app-context.js';
import { capitalizeName } from '../../ui/formatting.js';
import { restartClusterWith } from '../settings/restart-cluster.js';
import { withCapabilityToggled } from './raft-variants.js';

interface Props {
  readonly name: CapabilityName;
  readonly isCompared: boolean;
  readonly onCompare: () => void;
  /** The capability's own settings. */
  readonly children: ReactNode;
}

/** A capability's switch, its description, and a button that compares runs without and with it. */
export function CapabilitySwitch({ name, isCompared, onCompare, children }: Props) {
  const words = useCatalogWords(capabilityWords);
  const { raftarium, announcer } = useApp();
  const enabled = useAppState(({ moment }) => moment.world.capabilities);
  const id = useId();
  const { needs, excludes } = CAPABILITY_DEFINITIONS[name];
  const describe = (names: readonly CapabilityName[], format: typeof words.needs) =>
    names.length === 0 ? '' : format(names.map((one) => words.names[one]));

  function toggle(): void {
    const next = withCapabilityToggled(enabled, name);
    const onlyIn = (a: typeof enabled, b: typeof enabled) =>
      a.filter((one) => one !== name && !b.includes(one));
    announcer.announceNow(describe(onlyIn(next, enabled), words.alsoOn));
    announcer.announceNow(describe(onlyIn(enabled, next), words.alsoOff));
    restartClusterWith(raftarium, { preset: 'figure-2', capabilities: next });
  }

  return (
    <li className={isCompared ? 'compared' : undefined}>
      <label>
        <input
          type="checkbox"
          role="switch"
          checked={enabled.includes(name)}
          aria-checked={enabled.includes(name)}
          aria-describedby={id}
          onChange={toggle}
        />
        {capitalizeName(words.names[name])}
      </label>
      <p id={id}>
        {words.does[name]} <small>{describe(needs, words.needs)}</small>{' '}
        <small>{excludes && describe([excludes], words.excludes)}</small>
      </p>
      <button
        type="button"
        className="to-difference"
        aria-label={words.showMeOf(words.names[name])}
        title={words.showMe}
        aria-pressed={isCompared}
        onClick={onCompare}
      >
        <Play size="0.8em" fill="currentColor" aria-hidden="true" /> <span>{words.difference}</span>
      </button>
      {children}
    </li>
  );
}
