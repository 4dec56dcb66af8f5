/** Precedes the addresses of real nodes in the page's own address while it is attached. */
export const ATTACH_HASH_PREFIX = '#attach=';
