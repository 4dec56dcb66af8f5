import { SETTING_LIMITS, type SimulationSettings } from '../../../../core/simulation/settings.js';
import { NumberField, MinMaxFields, useClusterSetupWords } from './number-field.js';

type Quality = Pick<SimulationSettings, 'latency' | 'loss'>;

/** The latency and loss of the whole network, or of one link. */
export function LatencyAndLossFields({
  quality: { latency, loss },
  onChange,
}: {
  readonly quality: Quality;
  readonly onChange: (changed: Partial<Quality>) => void;
}) {
  const words = useClusterSetupWords();
  const [minLoss, maxLoss] = SETTING_LIMITS.loss;
  return (
    <>
      <MinMaxFields
        from={words.latencyMin}
        to={words.latencyMax}
        value={latency}
        limit={SETTING_LIMITS.latency}
        onChange={(changed) => onChange({ latency: changed })}
      />
      <NumberField
        label={words.loss}
        unit={words.percent}
        value={Math.round(loss * 100)}
        limit={[minLoss * 100, maxLoss * 100]}
        onChange={(percent) => onChange({ loss: percent / 100 })}
      />
    </>
  );
}
