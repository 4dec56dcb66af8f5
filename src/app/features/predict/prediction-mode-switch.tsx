import { useActiveToolTab, useApp, useIsLive, useWords } from '../../ui/app-context.js';
import { ToggleSwitch } from '../../ui/toggle-switch.js';
import { loadPredict } from './lazy.js';

/** Real servers cannot be paused for a question, and another tool's choices would be lost, so both hide the switch. */
export function PredictionModeSwitch() {
  const { raftarium } = useApp();
  const { tabs } = useWords();
  const tool = useActiveToolTab();
  const isOn = tool === 'predict';
  if (useIsLive() || (tool !== null && !isOn)) return null;
  return (
    <ToggleSwitch
      checked={isOn}
      onChange={() => void loadPredict().then((loaded) => loaded.togglePredictionMode(raftarium))}
    >
      {tabs.predict}
    </ToggleSwitch>
  );
}
