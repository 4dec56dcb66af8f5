const LOCAL_HOSTNAME = /^(?:(?:.+\.)?localhost\.?|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;

/** Returns true if a link points to a file or a loopback address, which other computers cannot open. */
export function isLocalLink(link: string): boolean {
  try {
    const { protocol, hostname } = new URL(link);
    return protocol === 'file:' || LOCAL_HOSTNAME.test(hostname);
  } catch {
    // A link is empty until it has been created.
    return false;
  }
}
