import { ChevronUp } from 'lucide-react';
import { useId, type ReactElement } from 'react';
import { PLAYBACK_SPEEDS } from '../../../store/state/playback-speeds.js';
import { STEP_SIZES } from '../../../store/state/preferences.js';
import { useApp, useWords, useAppState } from '../../../ui/app-context.js';
import { MenuButton } from '../../../ui/menu.js';
import { ToggleSwitch } from '../../../ui/toggle-switch.js';

export function SpeedMenu() {
  const words = useWords().playback;
  const speed = useAppState((state) => state.speed);
  return (
    <MenuButton
      label={words.speed}
      className="speed-button"
      holdsClock={false}
      buttonLabel={`${words.speed} ${words.speedName(speed)}`}
      button={
        <>
          {words.speedName(speed)}
          <ChevronUp size="1em" />
        </>
      }
    >
      {() => (
        <div className="speed-options">
          <SpeedSlider speed={speed} />
          <SkipQuietSwitch />
          <hr />
          <StepSizeChoice />
        </div>
      )}
    </MenuButton>
  );
}

/** The slider's positions are the indexes of `PLAYBACK_SPEEDS`. */
function SpeedSlider({ speed }: { readonly speed: number }) {
  const words = useWords().playback;
  const { raftarium } = useApp();
  return (
    <div className="menu-item speed-slider">
      <small className="caption" aria-hidden="true">
        {words.slower}
      </small>
      <input
        type="range"
        min={0}
        max={PLAYBACK_SPEEDS.length - 1}
        value={PLAYBACK_SPEEDS.findIndex((option) => option === speed)}
        aria-label={words.speed}
        aria-valuetext={words.speedName(speed)}
        onChange={({ target }) =>
          raftarium.setSpeed(PLAYBACK_SPEEDS[target.valueAsNumber] ?? speed)
        }
      />
      <small className="caption" aria-hidden="true">
        {words.faster}
      </small>
    </div>
  );
}

function SkipQuietSwitch(): ReactElement {
  const words = useWords().playback;
  const { raftarium } = useApp();
  const checked = useAppState((state) => state.preferences.skipQuiet);
  return (
    <ToggleSwitch
      className="menu-item"
      checked={checked}
      onChange={(skipQuiet) => raftarium.updatePreferences({ skipQuiet })}
    >
      {words.skipQuiet}
    </ToggleSwitch>
  );
}

function StepSizeChoice(): ReactElement {
  const words = useWords().playback;
  const { raftarium } = useApp();
  const chosen = useAppState((state) => state.preferences.stepSize);
  const id = useId();
  return (
    <div role="radiogroup" aria-labelledby={id}>
      <small id={id} className="caption step-size-title">
        {words.stepSize}
      </small>
      {STEP_SIZES.map((stepSize) => (
        <label key={stepSize} className="menu-item">
          {words.stepSizes[stepSize]}
          <input
            type="radio"
            name={id}
            checked={stepSize === chosen}
            onChange={() => raftarium.updatePreferences({ stepSize })}
          />
        </label>
      ))}
    </div>
  );
}
