import type { ReactNode } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { hasChallengeGoal } from '../../../teaching/scenarios/challenge-names.js';
import { currentStop } from '../../store/playback/scenario-stops.js';
import { activePanelToolName, type AppState } from '../../store/state/app-state.js';
import { panelVisibilityOf } from '../../store/modes/story-layout.js';
import { useAppState, useIsRecorded } from '../../ui/app-context.js';
import { pageLayoutOf, panelDisplayOf, panelNeedsColumn, showsCauses } from './page-layout.js';
import { logViewOf, mainViewOf, showsTextAlone } from '../../store/modes/authored-picture.js';

/** From this number of servers on, a phone's controls leave too little room for the logs. */
const MANY_SERVERS = 7;

interface Props {
  readonly isCovered: boolean;
  readonly children: ReactNode;
}

/** The grid below the top bar. A lesson has its own. */
export function PageRegionGrid({ isCovered, children }: Props) {
  const isRecorded = useIsRecorded();
  const nodes = useAppState((state) => state.moment.world.servers.length);
  const attributes = useAppState((state) => layoutAttributes(state, isRecorded), shallow);
  return (
    <main className="regions" style={{ '--nodes': nodes }} inert={isCovered} {...attributes}>
      {children}
    </main>
  );
}

const flag = (isSet: boolean) => (isSet ? '' : undefined);

/** Returns the data attributes through which this folder's style sheets read the app's state. */
export function layoutAttributes(
  state: AppState,
  isRecorded: boolean,
): Record<`data-${string}`, string | undefined> {
  const { moment, runDescription, tab, tool } = state;
  const layout = pageLayoutOf(state, isRecorded);
  const hasManyServers = moment.world.servers.length >= MANY_SERVERS;
  const isCrowded =
    layout === 'story' ||
    hasManyServers ||
    showsCauses(state) ||
    activePanelToolName(state) !== null;
  // The row of log tabs is needed to undo the user's choice of Values, and to report a safety violation.
  const needsLogTabs = state.logView !== 'logs' || moment.safety.violations.length > 0;
  const isChallenge = runDescription !== null && hasChallengeGoal(runDescription);
  const showsOnlyDiagrams =
    layout === 'story' && mainViewOf(state) === 'cluster' && logViewOf(state) === 'logs';
  return {
    'data-layout': layout,
    'data-view': mainViewOf(state),
    'data-log-view': logViewOf(state),
    'data-sole-diagram': showsOnlyDiagrams ? currentStop(state)?.picture?.diagram : undefined,
    'data-text-alone': flag(layout === 'story' && showsTextAlone(state)),
    'data-tab': tab,
    'data-panel': layout === 'story' ? undefined : panelDisplayOf(state),
    'data-panel-column': flag(panelNeedsColumn(state, isRecorded)),
    'data-can-hide-panel': flag(panelVisibilityOf(state, isRecorded) === 'shown'),
    'data-idle-panel': flag(tab === 'story' && tool === null && !isChallenge),
    'data-by-hand': flag(tool?.name === 'by-hand'),
    'data-many-servers': flag(hasManyServers),
    'data-spares-log-tabs': flag(isCrowded && !needsLogTabs && mainViewOf(state) !== 'replication'),
  };
}
