/*
 * Chrome and Firefox ask the user before a public page can reach this computer or its network
 * (https://wicg.github.io/local-network-access/). The first call waits for the answer.
 */

/**
 * The IP address spaces, from most to least private. A page needs permission only to reach a more private space than
 * its own.
 */
const ADDRESS_SPACES = ['loopback', 'local', 'public'] as const;

/**
 * The permission names to try for each address space. The first is the current name. Chrome 142 to 144 used the second
 * name for both spaces.
 */
const PERMISSION_NAMES: Readonly<Record<'loopback' | 'local', readonly string[]>> = {
  loopback: ['loopback-network', 'local-network-access'],
  local: ['local-network', 'local-network-access'],
};

const LOOPBACK_HOST = /^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|\[::1\])$/;
const LOCAL_HOST =
  /^(?:10\.|192\.168\.|169\.254\.|172\.(?:1[6-9]|2\d|3[01])\.|\[f[cd]|\[fe[89ab])|\.local$/;

/** Returns an origin's address space, judging only by its host name. */
export function addressSpaceOf(origin: string): (typeof ADDRESS_SPACES)[number] {
  const { hostname } = new URL(origin);
  if (LOOPBACK_HOST.test(hostname)) return 'loopback';
  return LOCAL_HOST.test(hostname) ? 'local' : 'public';
}

/**
 * Returns the status of the permission that the page needs to reach an origin. Returns null if no permission is needed,
 * or if the browser does not implement such permissions.
 */
export async function queryLocalNetworkPermission(
  origin: string,
): Promise<PermissionStatus | null> {
  const space = addressSpaceOf(origin);
  // Use `href`, because for a file, Firefox's `origin` is "null", which is not a URL.
  const pageSpace = addressSpaceOf(window.location.href);
  if (space === 'public' || ADDRESS_SPACES.indexOf(pageSpace) <= ADDRESS_SPACES.indexOf(space))
    return null;
  for (const name of PERMISSION_NAMES[space]) {
    try {
      // The query throws if the browser does not know this permission name, in which case the loop tries the next name.
      return await navigator.permissions.query({ name: name as PermissionName });
    } catch {
      continue;
    }
  }
  return null;
}
