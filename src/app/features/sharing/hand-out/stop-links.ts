import { activeStops } from '../../../store/playback/scenario-stops.js';
import type { Raftarium } from '../../../store/store.js';
import { createRunLink } from '../../../urls/create-run-link.js';
import { documentWithStops } from '../../course/scenarios/document-with-stops.js';
import { createShareLink } from '../../../urls/use-share-link.js';

/**
 * Returns a function that links to the page's current moment. Unlike a shared link, this link includes drafted stops, so
 * that it opens with the printed headline. The stops are left out if they make the link too long.
 */
export function createStopLinker(page: Raftarium, title: string): () => Promise<string | null> {
  const state = page.store.getState();
  if (state.runDescription?.savedAs === undefined) return () => createShareLink(page);
  const document = documentWithStops(page, title, activeStops(state));
  return async () => {
    const { moment, time, stopNumber: stop } = page.playhead();
    const view = { ...document.view, events: moment.world.events, time, stop };
    // A view cannot lie beyond the saved events, and a scripted run saves none after its start.
    const branches = document.run.branches.map((branch) => ({
      ...branch,
      events: Math.max(branch.events, view.events),
    }));
    return (
      (await createRunLink({ ...document, run: { ...document.run, branches }, view })) ??
      createShareLink(page)
    );
  };
}
