import { Play } from 'lucide-react';
import { useId, type ReactNode } from 'react';
import { whichRaftWords } from '../../../i18n/catalogs/which-raft.js';
import { capabilities, type CapabilityName } from '../../../core/raft/capabilities.js';
import { useApp, useSlice, useWordsOf } from '../../ui/app-context.js';
import { asHeading } from '../../ui/terms.js';
import { beginCluster } from '../settings/cluster.js';
import { flipped } from './choice.js';

interface Props {
  readonly name: CapabilityName;
  readonly isCompared: boolean;
  readonly onCompare: () => void;
  /** The capability's own settings. */
  readonly children: ReactNode;
}

/** A capability's switch, its description, and a button that compares runs without and with it. */
export function Capability({ name, isCompared, onCompare, children }: Props) {
  const words = useWordsOf(whichRaftWords);
  const { raftarium, announcer } = useApp();
  const on = useSlice(({ moment }) => moment.world.capabilities);
  const id = useId();
  const { needs, excludes } = capabilities[name];
  const about = (names: readonly CapabilityName[], say: typeof words.needs) =>
    names.length === 0 ? '' : say(names.map((one) => words.names[one]));

  function flip(): void {
    const next = flipped(on, name);
    const onlyIn = (a: typeof on, b: typeof on) =>
      a.filter((one) => one !== name && !b.includes(one));
    announcer.say(about(onlyIn(next, on), words.alsoOn));
    announcer.say(about(onlyIn(on, next), words.alsoOff));
    beginCluster(raftarium, { preset: 'figure-2', capabilities: next });
  }

  return (
    <li className={isCompared ? 'compared' : undefined}>
      <label>
        <input
          type="checkbox"
          role="switch"
          checked={on.includes(name)}
          aria-checked={on.includes(name)}
          aria-describedby={id}
          onChange={flip}
        />
        {asHeading(words.names[name])}
      </label>
      <p id={id}>
        {words.does[name]} <small>{about(needs, words.needs)}</small>{' '}
        <small>{excludes && about([excludes], words.excludes)}</small>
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
