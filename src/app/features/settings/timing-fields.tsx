import {
  DEFAULT_SETTINGS,
  SETTING_LIMITS,
  type SimulationSettings,
} from '../../../core/simulation/settings.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import { NumberField, MinMaxFields, useSettingsWords } from './number-field.js';
import { LatencyAndLossFields } from './latency-loss-fields.js';

function useConfigure() {
  const { raftarium } = useApp();
  return (settings: Partial<SimulationSettings>) =>
    raftarium.dispatch({ do: 'configure', settings });
}

export function TimeoutFields() {
  const words = useSettingsWords();
  const configure = useConfigure();
  const { electionTimeout, heartbeatInterval } = useAppState(
    (state) => state.moment.world.settings,
  );
  const [min, max] = electionTimeout;
  return (
    <>
      <MinMaxFields
        from={words.electionMin}
        to={words.electionMax}
        value={electionTimeout}
        limit={SETTING_LIMITS.electionTimeout}
        onChange={(range) => configure({ electionTimeout: range })}
      />
      <NumberField
        label={words.heartbeat}
        unit={words.ms}
        value={heartbeatInterval}
        limit={SETTING_LIMITS.heartbeatInterval}
        onChange={(value) => configure({ heartbeatInterval: value })}
      />
      {heartbeatInterval >= min && <p className="warning">{words.heartbeatTooSlow}</p>}
      <p className="note">{words.timersNote}</p>
      {(heartbeatInterval !== DEFAULT_SETTINGS.heartbeatInterval ||
        min !== DEFAULT_SETTINGS.electionTimeout[0] ||
        max !== DEFAULT_SETTINGS.electionTimeout[1]) && (
        <button
          type="button"
          onClick={() =>
            configure({
              heartbeatInterval: DEFAULT_SETTINGS.heartbeatInterval,
              electionTimeout: DEFAULT_SETTINGS.electionTimeout,
            })
          }
        >
          {words.reset}
        </button>
      )}
    </>
  );
}

export function NetworkFields() {
  const words = useSettingsWords();
  const configure = useConfigure();
  const { latency, loss } = useAppState((state) => state.moment.world.settings);
  return (
    <>
      <LatencyAndLossFields quality={{ latency, loss }} onChange={configure} />
      <p className="note">{words.latencyNote}</p>
    </>
  );
}
