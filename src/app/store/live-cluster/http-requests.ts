import {
  parseLiveNodeInfo,
  type LiveNodeInfo,
} from '../../../external/live/parse-node-responses.js';

const REPLY_TIMEOUT_MS = 1500;

/** Ends a call that takes too long. The time does not count while the browser asks the user for permission. */
function timeoutSignal(permission: PermissionStatus | null): AbortSignal {
  if (permission?.state !== 'prompt') return AbortSignal.timeout(REPLY_TIMEOUT_MS);
  const controller = new AbortController();
  const startTimer = () => setTimeout(() => controller.abort(), REPLY_TIMEOUT_MS);
  permission.addEventListener('change', startTimer, { once: true });
  return controller.signal;
}

/** Fetches a node's `GET /state`. Returns null if the address does not reply, and undefined if it is not a node. */
export async function fetchNodeInfo(
  origin: string,
  permission: PermissionStatus | null = null,
): Promise<LiveNodeInfo | null | undefined> {
  try {
    // Request no entries, because the log arrives with the event stream.
    const url = `${origin}/state?limit=0`;
    const response = await fetch(url, { signal: timeoutSignal(permission) });
    return parseLiveNodeInfo(await response.json()) ?? undefined;
  } catch (error) {
    return error instanceof SyntaxError ? undefined : null;
  }
}

/** Posts JSON to a node, and returns the response's status and body, or null if the request fails. */
export async function postToLiveNode(
  url: string,
  body: object,
): Promise<{ readonly status: number; readonly body: unknown } | null> {
  try {
    const response = await fetch(url, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(body),
    });
    return { status: response.status, body: await response.json() };
  } catch {
    return null;
  }
}
