import { whichRaftWords } from '../../../i18n/catalogs/which-raft.js';
import { complete } from '../../../core/raft/capabilities.js';
import { useSlice, useWordsOf } from '../../ui/app-context.js';
import { kindOf } from './choice.js';

/** Names the cluster's capabilities in a few words, after the number of nodes in the top bar. */
export function RaftName() {
  const words = useWordsOf(whichRaftWords);
  const on = useSlice(({ moment }) => moment.world.capabilities);
  const preset = useSlice(({ moment }) => moment.world.preset);
  if (kindOf({ preset, capabilities: on }) === 'etcd') return words.inBar(words.asEtcd);
  const only = on.find((name) => complete([name]).length === on.length);
  return words.inBar(only === undefined ? words.additions(on.length) : words.names[only]);
}
