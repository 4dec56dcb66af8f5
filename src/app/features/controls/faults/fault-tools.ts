import {
  findPartitionGroups,
  moveToNextPartitionGroup,
} from '../../../../core/simulation/partition-groups.js';
import type { Tool } from '../../../store/state/app-state.js';
import type { Raftarium } from '../../../store/store.js';
import { deliverMessages } from './deliver-messages.js';

function startTool(raftarium: Raftarium, tool: Tool): void {
  raftarium.showViewForTools();
  raftarium.toggleSheet(null);
  raftarium.setViewpoint(null);
  raftarium.setTool(tool);
}

/** With this tool, pressing a node moves it to another group of the planned partition. */
export function startPartitionTool(
  raftarium: Raftarium,
  groups = findPartitionGroups(raftarium.playhead().moment.world),
): void {
  startTool(raftarium, {
    name: 'partition',
    groups,
    onNodePress(id) {
      startPartitionTool(raftarium, moveToNextPartitionGroup(groups, id));
      return true;
    },
  });
}

/** Switches By hand on or off. Real processes cannot be run by hand. */
export function toggleManualMode(raftarium: Raftarium): void {
  const { tool, liveSource } = raftarium.store.getState();
  if (tool?.name === 'by-hand') raftarium.setTool(null);
  else if (liveSource === null) startManualMode(raftarium);
}

/** In manual mode, nothing happens by itself: pressing a message delivers it. */
export function startManualMode(raftarium: Raftarium): void {
  raftarium.selectTab('story');
  startTool(raftarium, {
    name: 'by-hand',
    // Open the server's menu without switching to the Inspect tab, which would hide the list of possible next events.
    onNodePress(id) {
      raftarium.select({ kind: 'node', id });
      return true;
    },
    onMessagePress: (exchange) => deliverMessages(raftarium, [exchange]),
  });
}
