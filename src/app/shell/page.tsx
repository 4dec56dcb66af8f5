import { tabOf } from '../store/state.js';
import { Suspense, useLayoutEffect } from 'react';
import { Actions } from '../features/actions/actions.js';
import { unexplainedIn, useMessages, useSlice } from '../ui/app-context.js';
import { Meanings } from './tooltips.js';
import { HatchPattern } from '../ui/icons.js';
import { WhenIdle } from '../ui/when-idle.js';
import { isFramed } from '../ui/is-embedded.js';
import { LogPanel, type Room } from '../diagrams/log/log.js';
import { Panel } from './panel/panel.js';
import { Sentence } from '../diagrams/headline/headline.js';
import { Spoken } from '../diagrams/headline/live-region.js';
import { Sheets } from './sheets/sheets.js';
import { Transport } from '../features/playback/transport.js';
import { Bar, FootMenu } from './bar.js';
import { RunView } from './run-view.js';
import { Above } from './dialogs.js';
import { Invitation } from '../features/help/lazy.js';
import { Grabber } from './panel/grabber.js';

const questionsIn = (room: Room) => (
  <WhenIdle>
    <Invitation room={room} />
  </WhenIdle>
);

/** The page for windows of any size: its regions, and the dialogs above them. `layout.css` positions them. */
export function Page() {
  const nodes = useSlice((state) => state.moment.world.servers.length);
  // Sheets open in the lecturer's window if there is one.
  const hasSheet = useSlice(({ sheet, desk }) => sheet !== null && desk === null);
  const open = useSlice((state) => tabOf(state) !== 'log') || hasSheet;
  const hasAbove = useSlice(({ above, offered, desk }) => (above ?? offered ?? desk) !== null);
  const tall = useSlice((state) => state.tall);
  const unexplained = useSlice((state) => unexplainedIn(state).join(' '));
  const invited = useInvited();
  useRoot();
  return (
    <>
      <HatchPattern />
      <Meanings />
      <Spoken />
      <div
        className={`page ${open ? 'open' : ''} ${open && tall ? 'tall' : ''}`}
        data-unexplained={unexplained}
      >
        <Bar />
        <main style={{ '--nodes': nodes }}>
          <Sentence />
          <RunView />
          <Actions />
          <Panel>
            <LogPanel below={invited && !open ? questionsIn : null} />
          </Panel>
          {hasSheet && <Sheets />}
          <Suspense>{open && <Grabber />}</Suspense>
        </main>
        <Transport>
          <FootMenu />
        </Transport>
      </div>
      <Suspense>{hasAbove && <Above />}</Suspense>
    </>
  );
}

/** True on the first visits, unless the user came for something else. */
function useInvited(): boolean {
  const newcomer = useSlice(
    ({ preferences, watched, subject, presenting }) =>
      preferences.newcomer && watched === null && subject === null && !presenting,
  );
  return newcomer && !isFramed();
}

/** Settings for the whole document: theme, language and text size. */
function useRoot(): void {
  const words = useMessages();
  const { theme, language, text } = useSlice((state) => state.preferences);
  const presenting = useSlice((state) => state.presenting);
  useLayoutEffect(() => {
    const root = document.documentElement;
    root.dataset['theme'] = theme;
    root.toggleAttribute('data-presenting', presenting);
    root.style.setProperty('--text', `${text}`);
    root.lang = language === 'zh' ? 'zh-CN' : 'en';
    document.title = words.title;
  }, [theme, language, text, presenting, words]);
}
