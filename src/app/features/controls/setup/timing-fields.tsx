import { deepEqual } from 'fast-equals';
import { Dices } from 'lucide-react';
import { useRef, type PropsWithChildren, type ReactNode } from 'react';
import {
  DEFAULT_ENTRIES_PER_REQUEST,
  DEFAULTS_WITH_BATCH_SIZE,
  SETTING_LIMITS,
  type NumberRange,
  type SimulationSettings,
} from '../../../../core/simulation/settings.js';
import { defaultTimingOf, raftVariantOf } from '../capabilities/raft-variants.js';
import { randomSeed } from './start-run-with-new-seed.js';
import { NumberInput, useClusterSetupWords } from './number-field.js';
import type { SetupDraftProps } from './setup-draft.js';

const SEED_LIMIT: NumberRange = [Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER];

/**
 * The timers, the network, the seed and the batch size of a draft. The children come before the batch size, so that a
 * chart of elections is in view with the settings that affect it.
 */
export function TimingFields({ draft, onChange, children }: PropsWithChildren<SetupDraftProps>) {
  const words = useClusterSetupWords();
  const { settings, seed } = draft;
  const { electionTimeout, heartbeatInterval, latency, loss } = settings;
  const { entriesPerRequest = DEFAULT_ENTRIES_PER_REQUEST } = settings;
  const configure = (changes: Partial<SimulationSettings>) =>
    onChange({ settings: { ...settings, ...changes } });
  const defaults = { ...DEFAULTS_WITH_BATCH_SIZE, ...defaultTimingOf(raftVariantOf(draft)) };
  const isDefault = deepEqual({ ...settings, ...defaults }, { ...settings, entriesPerRequest });
  const lossLimit: NumberRange = [SETTING_LIMITS.loss[0] * 100, SETTING_LIMITS.loss[1] * 100];
  return (
    <section className="setup-timing column">
      <header className="row spread">
        <h2 className="section-title">{words.timing}</h2>
        {!isDefault && (
          <button type="button" className="plain" onClick={() => configure(defaults)}>
            {words.reset}
          </button>
        )}
      </header>
      <div className="row">
        <Setting name={words.electionTimeout} field="timeout">
          <RangeInputs
            name={words.electionTimeout}
            value={electionTimeout}
            limit={SETTING_LIMITS.electionTimeout}
            // Equal timeouts would split every vote, so only typing both ends makes them equal.
            ratio={2}
            onChange={(range) => configure({ electionTimeout: range })}
          />
        </Setting>
        <Setting name={words.heartbeat}>
          <NumberInput
            label={words.heartbeat}
            value={heartbeatInterval}
            limit={SETTING_LIMITS.heartbeatInterval}
            typingLimit={SETTING_LIMITS.heartbeatInterval}
            onChange={(value) => configure({ heartbeatInterval: value })}
          />
          {words.ms}
        </Setting>
        <Setting name={words.latency} field="network">
          <RangeInputs
            name={words.latency}
            value={latency}
            limit={SETTING_LIMITS.latency}
            onChange={(range) => configure({ latency: range })}
          />
        </Setting>
        <Setting name={words.loss}>
          <NumberInput
            label={words.loss}
            value={Math.round(loss * 100)}
            limit={lossLimit}
            typingLimit={lossLimit}
            onChange={(percent) => configure({ loss: percent / 100 })}
          />
          {words.percent}
        </Setting>
        <Setting name={words.seed}>
          <NumberInput
            label={words.seed}
            value={seed}
            limit={SEED_LIMIT}
            typingLimit={SEED_LIMIT}
            onChange={(value) => onChange({ seed: value })}
          />
          <button
            type="button"
            className="icon"
            aria-label={words.otherSeed}
            title={words.otherSeed}
            onClick={() => onChange({ seed: randomSeed() })}
          >
            <Dices size="1.2em" aria-hidden="true" />
          </button>
        </Setting>
      </div>
      {heartbeatInterval >= electionTimeout[0] && (
        <p className="warning">{words.heartbeatTooSlow}</p>
      )}
      {children}
      <h2 className="section-title">{words.replication}</h2>
      <Setting name={words.entriesPerRequest}>
        {words.atMost}
        <NumberInput
          label={words.entriesPerRequest}
          value={entriesPerRequest}
          limit={SETTING_LIMITS.entriesPerRequest}
          typingLimit={SETTING_LIMITS.entriesPerRequest}
          onChange={(value) => configure({ entriesPerRequest: value })}
        />
      </Setting>
    </section>
  );
}

interface SettingProps {
  readonly name: string;
  /** The id of the glossary entry that explains this setting. */
  readonly field?: string;
  readonly children: ReactNode;
}

function Setting({ name, field, children }: SettingProps) {
  return (
    <div className="setting">
      <h3 className="subheading" data-field={field}>
        {name}
      </h3>
      <p className="line">{children}</p>
    </div>
  );
}

interface RangeProps {
  readonly name: string;
  readonly value: NumberRange;
  readonly limit: NumberRange;
  /** The ratio of the ends after one has pushed the other along. */
  readonly ratio?: number;
  readonly onChange: (range: NumberRange) => void;
}

/**
 * Two inputs for a range. Raising the minimum above the maximum also raises the maximum, and vice versa. A maximum
 * below the minimum waits until the user has finished typing, because more digits may follow.
 */
function RangeInputs({ name, value: [min, max], limit, ratio = 1, onChange }: RangeProps) {
  const words = useClusterSetupWords();
  const maxOnFocus = useRef(max);
  const maxFor = (value: number): number =>
    value > maxOnFocus.current ? Math.min(limit[1], ratio * value) : maxOnFocus.current;
  return (
    <>
      <NumberInput
        label={words.lowest(name)}
        value={min}
        limit={limit}
        typingLimit={limit}
        onFocus={() => (maxOnFocus.current = max)}
        onChange={(value) => onChange([value, maxFor(value)])}
      />
      {words.to}
      <NumberInput
        label={words.highest(name)}
        value={max}
        limit={limit}
        typingLimit={[min, limit[1]]}
        onChange={(value) =>
          onChange([value < min ? Math.max(limit[0], Math.ceil(value / ratio)) : min, value])
        }
      />
      {words.ms}
    </>
  );
}
