import { DEFAULT_SETTINGS } from '../../../core/simulation/settings.js';
import type { Raftarium } from '../store.js';
import { resolveClusterNodes, parseNodeAddresses, type AttachProblem } from './node-addresses.js';
import { ClusterAttachment } from './cluster-attachment.js';
import { fetchNodeInfo } from './http-requests.js';
import { ATTACH_HASH_PREFIX } from './attach-hash-prefix.js';
import { queryLocalNetworkPermission } from './local-network-permission.js';
import { replaceHash } from '../util/browser-address.js';

/** Maximum time to wait for the first data before showing the nodes, in ms. */
const FIRST_DATA_TIMEOUT_MS = 10_000;

/**
 * Attaches the page to the real nodes at these addresses, and to their peers. If that fails, it returns the reason, and
 * the page stays as it is.
 */
export async function attachToCluster(
  raftarium: Raftarium,
  text: string,
  onPermissionPrompt: () => void = () => undefined,
): Promise<AttachProblem | null> {
  const addresses = parseNodeAddresses(text);
  if ('kind' in addresses) return addresses;
  const { origins } = addresses;
  const permissions = await Promise.all(
    origins.map((origin) => queryLocalNetworkPermission(origin)),
  );
  if (permissions.some((permission) => permission?.state === 'prompt')) onPermissionPrompt();
  const fetchAllInfo = () =>
    Promise.all(origins.map((origin, i) => fetchNodeInfo(origin, permissions[i] ?? null)));
  const firstReplies = await fetchAllInfo();
  const isDenied = permissions.some((permission) => permission?.state === 'denied');
  // Retry once, because all requests can time out while the page is still busy loading.
  const replies =
    !isDenied && firstReplies.every((reply) => reply === null)
      ? await fetchAllInfo()
      : firstReplies;
  const cluster = resolveClusterNodes(origins, replies);
  if ('kind' in cluster) {
    return cluster.kind === 'nobody-answers' ? explainNoReply(origins, isDenied) : cluster;
  }
  const { nodes, first } = cluster;
  const { heartbeatInterval, electionTimeout, snapshotAfter } = first;
  const { latency = DEFAULT_SETTINGS.latency } = first.etcd ?? {};
  const attachment = new ClusterAttachment(raftarium, nodes, {
    ...DEFAULT_SETTINGS,
    heartbeatInterval,
    electionTimeout,
    latency,
    ...(snapshotAfter !== undefined && { snapshotAfter }),
  });
  const knownOrigins = nodes.map(({ origin }) => origin);
  const silentOrigins = origins.filter((origin) => !knownOrigins.includes(origin));
  for (const origin of silentOrigins) void attachment.pollAddress(origin);
  await attachment.waitForFirstData(FIRST_DATA_TIMEOUT_MS);
  raftarium.attachLiveSource(attachment);
  const originList = [...knownOrigins, ...silentOrigins].join(',');
  replaceHash(`${ATTACH_HASH_PREFIX}${originList}`);
  return null;
}

/** Guesses why no node replied from how the page was opened, because browsers do not say why a request failed. */
function explainNoReply(origins: readonly string[], isDenied: boolean): AttachProblem {
  const { protocol } = window.location;
  if (protocol === 'file:') return { kind: 'opened-as-file' };
  if (isDenied) return { kind: 'not-allowed' };
  const isMixed = protocol === 'https:' && origins.some((origin) => origin.startsWith('http:'));
  return { kind: isMixed ? 'mixed-content' : 'nobody-answers' };
}
