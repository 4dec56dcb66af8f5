import { defaultSettings } from '../../../core/simulation/settings.js';
import type { Raftarium } from '../store.js';
import { nodesAt, readAddresses, type AttachProblem } from './addresses.js';
import { Attachment } from './attachment.js';
import { introduce } from './calls.js';
import { ATTACH } from './hash.js';
import { permissionFor } from './permission.js';

/** Maximum time to wait for the first data before showing the nodes, in ms. */
const FIRST_SIGHT = 10_000;

/**
 * Attaches the page to the real nodes at these addresses, and to their peers. If that fails, it returns the reason, and
 * the page stays as it is.
 */
export async function attach(
  raftarium: Raftarium,
  text: string,
  onAsked: () => void = () => undefined,
): Promise<AttachProblem | null> {
  const addresses = readAddresses(text);
  if ('kind' in addresses) return addresses;
  const { origins } = addresses;
  const permissions = await Promise.all(origins.map((origin) => permissionFor(origin)));
  if (permissions.some((permission) => permission?.state === 'prompt')) onAsked();
  const ask = () =>
    Promise.all(origins.map((origin, i) => introduce(origin, permissions[i] ?? null)));
  const early = await ask();
  const isDenied = permissions.some((permission) => permission?.state === 'denied');
  // A page that is still busy opening can miss every reply.
  const answers = !isDenied && early.every((answer) => answer === null) ? await ask() : early;
  const found = nodesAt(origins, answers);
  if ('kind' in found) {
    return found.kind === 'nobody-answers' && isDenied ? { kind: 'not-allowed' } : found;
  }
  const { nodes, first } = found;
  const { heartbeatInterval, electionTimeout, snapshotAfter } = first;
  const { latency = defaultSettings.latency } = first.etcd ?? {};
  const attachment = new Attachment(raftarium, nodes, {
    ...defaultSettings,
    heartbeatInterval,
    electionTimeout,
    latency,
    ...(snapshotAfter !== undefined && { snapshotAfter }),
  });
  const known = nodes.map(({ origin }) => origin);
  const silent = origins.filter((origin) => !known.includes(origin));
  for (const origin of silent) void attachment.expect(origin);
  await attachment.firstSight(FIRST_SIGHT);
  raftarium.watch(attachment);
  const { pathname, search } = window.location;
  const here = [...known, ...silent].join(',');
  window.history.replaceState(null, '', `${pathname}${search}${ATTACH}${here}`);
  return null;
}

export function detach(raftarium: Raftarium): void {
  const { pathname, search } = window.location;
  window.history.replaceState(null, '', `${pathname}${search}`);
  raftarium.unwatch();
}
