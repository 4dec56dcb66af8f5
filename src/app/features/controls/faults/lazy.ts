import { lazyComponent } from '../../../ui/lazy-component.js';
import { StaticNetworkLinks } from '../../../diagrams/stage/network-links.js';

export const loadFaults = () => import('./index.js');

export const ClickableNetworkLinks = lazyComponent(
  async () => (await loadFaults()).ClickableNetworkLinks,
  StaticNetworkLinks,
);
export const FrozenNodeMarkers = lazyComponent(
  async () => (await loadFaults()).FrozenNodeMarkers,
  null,
);
export const PartitionGroupNumbers = lazyComponent(
  async () => (await loadFaults()).PartitionGroupNumbers,
  null,
);
export const LinkInspector = lazyComponent(async () => (await loadFaults()).LinkInspector);
export const ManualModePanel = lazyComponent(async () => (await loadFaults()).ManualModePanel);
export const PartitionHeadline = lazyComponent(async () => (await loadFaults()).PartitionHeadline);
