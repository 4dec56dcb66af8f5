import { useActivePanelToolName, useApp, useIsLive, useWords } from '../../../ui/app-context.js';
import { ToggleSwitch } from '../../../ui/toggle-switch.js';
import { loadPredict } from './lazy.js';

/**
 * The switch that turns Predict on. It is hidden for real servers, which cannot pause for a question. It is also hidden
 * while another tool is active, because replacing that tool would discard the user's choices.
 */
export function PredictionModeSwitch() {
  const { raftarium } = useApp();
  const { tabs } = useWords();
  const tool = useActivePanelToolName();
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
