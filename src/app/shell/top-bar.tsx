import { Suspense } from 'react';
import { AttachedStatusBar } from '../features/attached/lazy.js';
import { ShareForm } from '../features/share/lazy.js';
import { currentMode } from '../store/modes.js';
import { useApp, useAppState, useIsLive, useWords } from '../ui/app-context.js';
import { BrandLogo } from '../ui/icons.js';
import { MenuButton } from '../ui/menu.js';
import { SheetToggleButton } from '../ui/sheet-button.js';
import { AppearanceSettings } from './appearance-settings.js';
import { handleEscapeKey } from './escape-key.js';

/** One door for each feature, and Exit. */
export function TopBar() {
  const { sheets, share, top } = useWords();
  const { raftarium } = useApp();
  const mode = useAppState(currentMode);
  return (
    <header className="bar">
      <SkipLink />
      <p className="brand">
        <BrandLogo /> <span>Raftarium</span>
      </p>
      <SheetToggleButton sheet="lessons">{sheets.lessons}</SheetToggleButton>
      <SheetToggleButton sheet="scenarios">{sheets.scenarios}</SheetToggleButton>
      <SheetToggleButton sheet="break-it">{sheets['break-it']}</SheetToggleButton>
      <Suspense>{useIsLive() && <AttachedStatusBar />}</Suspense>
      <span className="space" />
      {mode !== null && (
        <button type="button" className="exit" onClick={() => handleEscapeKey(raftarium)}>
          {top.exit}
        </button>
      )}
      <span className="space" />
      <SheetToggleButton sheet="setup">{sheets.setup}</SheetToggleButton>
      <MenuButton className="to-share" label={share.title} button={share.title}>
        {() => <ShareForm />}
      </MenuButton>
      <button type="button" onClick={() => raftarium.setPresenting(true)}>
        {top.presentWord}
      </button>
      <SheetToggleButton sheet="help">{sheets.help}</SheetToggleButton>
      <MenuButton label={top.appearance} buttonLabel={top.appearance} button="Aa 中">
        {() => <AppearanceSettings />}
      </MenuButton>
    </header>
  );
}

/** The first stop of the keyboard. One press leads to the playback controls. */
function SkipLink() {
  return (
    <button
      type="button"
      className="skip"
      onClick={() => document.querySelector<HTMLElement>('.transport button:enabled')?.focus()}
    >
      {useWords().top.skip}
    </button>
  );
}
