import type { RaftariumPage } from '../browser/support/raftarium-page.js';
import type { Tour } from './tour.js';

type Setup = (app: RaftariumPage) => Promise<unknown>;

type View = readonly [name: string, window: Tour['window'], address: string, ...Setup[]];

function seek(ms: number): Setup {
  return (app) => app.seek(ms);
}

function press(key: string): Setup {
  return (app) => app.page.keyboard.press(key);
}

function openDoor(door: Parameters<RaftariumPage['openDoor']>[0]): Setup {
  return (app) => app.openDoor(door);
}

function openTab(tab: Parameters<RaftariumPage['openTab']>[0]): Setup {
  return (app) => app.openTab(tab);
}

function waitFor(selector: string): Setup {
  return (app) => app.page.locator(selector).first().waitFor();
}

/** Replaces the page with one that embeds it, because an embed has a layout of its own. */
const showInFrame: Setup = async ({ page }) => {
  const style = 'position: fixed; inset: 0; width: 100%; height: 100%; border: 0';
  const body = `<iframe src="${page.url()}" style="${style}"></iframe>`;
  await page.route('**/course', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('/course');
  await page.frameLocator('iframe').locator('h1').waitFor();
};

const partitionFiveServers: Setup = async (app) => {
  await app.setNextSeed(1);
  await app.changeSetting('Servers', '5');
  await app.seek(1200);
  const withRole = (role: string) =>
    app.page.locator(`.node.${role} [data-node]`).first().getAttribute('data-node');
  const groups = [[await withRole('leader'), await withRole('follower')]];
  await app.page.evaluate(`raftarium.dispatch(${JSON.stringify({ do: 'partition', groups })})`);
  await app.advance(600);
};

const VIEWS: readonly View[] = [
  ['free-play', 'laptop', '/', seek(652)],
  ['free-play', 'phone', '/?lang=zh&theme=dark', seek(652)],
  ['free-play', 'sideways', '/', seek(652)],
  ['partition', 'projector', '/?theme=dark', partitionFiveServers],
  ['partition', 'phone', '/', partitionFiveServers],
  ['scenario', 'laptop', '/scenario/figure-8/?lang=zh', seek(1500)],
  ['scenario', 'phone', '/scenario/figure-8/', seek(1500)],
  ['presenter', 'projector', '/scenario/replication/?present=yes'],
  ['comparison', 'laptop', '/#comparison=pre-vote', waitFor('.half')],
  ['lesson', 'tablet', '/lesson/write/?theme=dark'],
  ['lesson', 'sideways', '/lesson/own-term/?lang=zh'],
  ['lesson-question', 'laptop', '/lesson/leader/', waitFor('.answers')],
  ['lesson-question', 'phone', '/lesson/leader/?lang=zh', waitFor('.answers')],
  ['embed', 'frame', '/scenario/figure-8/?parts=stage,log', seek(1500)],
  ['figure-7', 'embed', '/scenario/figure-7/', showInFrame],
  ['write', 'narrow-embed', '/scenario/replication/?theme=dark', showInFrame],
  ['space-time', 'laptop', '/', seek(652), press('v'), waitFor('.space-time')],
  [
    'tab-inspect',
    'tablet',
    '/',
    seek(652),
    press('1'),
    waitFor('.selection-menu'),
    openTab('inspect'),
    waitFor('.field'),
  ],
  ['tab-rules', 'projector', '/?theme=dark', seek(652), openTab('rules'), waitFor('.listing')],
  ['sheet-scenarios', 'laptop', '/', openDoor('scenarios'), waitFor('.card')],
  ['sheet-lessons', 'phone', '/?lang=zh', openDoor('lessons'), waitFor('.card')],
  ['sheet-break-it', 'projector', '/', openDoor('break-it'), waitFor('.break-it')],
  ['sheet-help', 'tablet', '/?lang=zh&theme=dark', openDoor('help'), waitFor('.legend')],
  ['sheet-logs', 'laptop', '/#logs=1,2,4/1,2/1,2/1/1,3&terms=4&leader=1', waitFor('.log-safety')],
];

const EXPORTS: readonly View[] = [
  ['export-cluster', 'laptop', '/scenario/first-election/', seek(197)],
  ['export-replication', 'laptop', '/scenario/conflicting-tail/', seek(157)],
  ['export-space-time', 'laptop', '/?theme=dark', seek(652), press('v'), waitFor('.space-time')],
];

function toTour([subject, window, address, ...setups]: View): Tour {
  return {
    subject,
    window,
    address,
    async visit(app, camera) {
      for (const setup of setups) {
        await setup(app);
        await camera.waitUntilLoaded();
      }
      await app.page.mouse.move(-1, -1);
      await camera.takePicture('view');
    },
  };
}

/** A sample of the page's layouts, features and exports, with one view in each tour. */
export const MAIN_TOURS = [
  ...VIEWS.map(toTour),
  ...EXPORTS.map((view) => ({ ...toTour(view), isExported: true })),
];
