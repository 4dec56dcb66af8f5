import { capabilityWords } from '../../../i18n/catalogs/capabilities.js';
import { withRequiredCapabilities } from '../../../core/raft/capabilities.js';
import { useAppState, useCatalogWords } from '../../ui/app-context.js';
import { raftVariantOf } from './raft-variants.js';

/** Names the cluster's capabilities in a few words, after the number of nodes in the top bar. */
export function RaftVariantName() {
  const words = useCatalogWords(capabilityWords);
  const enabled = useAppState(({ moment }) => moment.world.capabilities);
  const preset = useAppState(({ moment }) => moment.world.preset);
  if (raftVariantOf({ preset, capabilities: enabled }) === 'etcd') return words.inBar(words.asEtcd);
  const only = enabled.find((name) => withRequiredCapabilities([name]).length === enabled.length);
  return words.inBar(only === undefined ? words.additions(enabled.length) : words.names[only]);
}
