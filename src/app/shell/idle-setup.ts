import { isTask } from '../../teaching/scenarios/names.js';
import type { State } from '../store/state.js';
import type { Raftarium } from '../store/store.js';
import type { Announcer } from '../ui/announcer.js';
import { isFramed } from '../ui/is-embedded.js';
import { resumeDesk } from '../features/presenter/desk-window.js';
import { narrate } from '../diagrams/headline/narrating.js';
import { keepPage } from '../features/share/offline.js';
import { keepInView } from './in-view.js';
import { keepFocus } from './lost-focus.js';
import { printAsSeen } from './printing.js';
import { keepSteady } from './misclick-guard.js';
import { loadShare } from '../features/share/lazy.js';
import { loadEmbed } from '../features/embed/lazy.js';
import { loadScenarios } from '../features/scenarios/lazy.js';

/**
 * Everything that is not needed to open the page, started when it is idle. From now on, the run is announced and saved,
 * and reacts to its address, the console and the page around a frame.
 */
export async function handOver(raftarium: Raftarium, announcer: Announcer): Promise<void> {
  narrate(raftarium, announcer);
  keepFocus();
  keepInView();
  keepSteady(raftarium);
  followChallenges(raftarium);
  if (!isFramed()) {
    printAsSeen();
    resumeDesk(raftarium);
    keepPage();
  }
  (await loadShare()).keepRun(raftarium);
  const api = (await import('../store/console.js')).consoleApi(raftarium);
  Object.assign(window, { raftarium: api });
  if (isFramed()) (await loadEmbed()).talkWith(window.parent, raftarium, api);
}

function followChallenges(raftarium: Raftarium): void {
  const follow = ({ subject }: State, before?: State) => {
    if (subject === null || subject === before?.subject || !isTask(subject)) return;
    void loadScenarios().then((one) => one.showWhenSolved(raftarium, subject));
  };
  follow(raftarium.store.getState());
  raftarium.store.subscribe(follow);
}
