import { readIntroduction, type Introduction } from '../../../external/live/parse-events.js';

const PATIENCE = 1500;

/** Ends a call that takes too long. The time does not count while the browser asks the user for permission. */
function patience(permission: PermissionStatus | null): AbortSignal {
  if (permission?.state !== 'prompt') return AbortSignal.timeout(PATIENCE);
  const controller = new AbortController();
  const begin = () => setTimeout(() => controller.abort(), PATIENCE);
  permission.addEventListener('change', begin, { once: true });
  return controller.signal;
}

/** Null if the address does not reply, undefined if it is not a node. */
export async function introduce(
  origin: string,
  permission: PermissionStatus | null = null,
): Promise<Introduction | null | undefined> {
  try {
    // The log arrives with the events.
    const url = `${origin}/state?limit=0`;
    const answer = await fetch(url, { signal: patience(permission) });
    return readIntroduction(await answer.json()) ?? undefined;
  } catch (error) {
    return error instanceof SyntaxError ? undefined : null;
  }
}

/** Null if the request fails. */
export async function post(
  url: string,
  body: object,
): Promise<{ readonly status: number; readonly body: unknown } | null> {
  try {
    const answer = await fetch(url, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(body),
    });
    return { status: answer.status, body: await answer.json() };
  } catch {
    return null;
  }
}
