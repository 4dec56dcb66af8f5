import { lazyComponent } from '../../ui/lazy-component.js';
import { StaticNetworkLinks } from '../../diagrams/stage/network-links.js';

export const loadFaults = () => import('./index.js');

export const StageFaultLayer = lazyComponent(
  async () => (await loadFaults()).StageFaultLayer,
  StaticNetworkLinks,
);
export const FrozenAndClockRateMarks = lazyComponent(
  async () => (await loadFaults()).FrozenAndClockRateMarks,
  null,
);
export const PartitionGroupNumbers = lazyComponent(
  async () => (await loadFaults()).PartitionGroupNumbers,
  null,
);
export const LinkInspector = lazyComponent(async () => (await loadFaults()).LinkInspector);
export const ManualModePanel = lazyComponent(async () => (await loadFaults()).ManualModePanel);
export const PartitionHeadline = lazyComponent(async () => (await loadFaults()).PartitionHeadline);
