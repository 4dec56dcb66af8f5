import { useActiveToolTab, useApp, useIsLive, useWords } from '../../ui/app-context.js';
import { ToggleSwitch } from '../../ui/toggle-switch.js';
import { loadPredict } from './lazy.js';

/** Real servers cannot be paused for a question, so there is no switch for them. */
export function PredictSwitch() {
  const { raftarium } = useApp();
  const { tabs } = useWords();
  const isOn = useActiveToolTab() === 'predict';
  if (useIsLive()) return null;
  return (
    <ToggleSwitch
      checked={isOn}
      onChange={() => void loadPredict().then((loaded) => loaded.togglePredictionMode(raftarium))}
    >
      {tabs.predict}
    </ToggleSwitch>
  );
}
