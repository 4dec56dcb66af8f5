/*
 * Every entry of a case has its own command, so that a mix-up shows. All commands have the same length, because the
 * checker puts them into a copy of the node's own entry, which may state that length.
 */

const PEER_KEYS = 'abcdefghijklmnopqrstuvw';

/** The command that a client sends to the node after `count` earlier ones. */
export const commandForNode = (count: number): string => `SET x = ${count + 1}`;

/** The command that another leader gets after `count` earlier ones. */
export const commandForPeer = (count: number): string =>
  `SET ${PEER_KEYS[count % PEER_KEYS.length]} = ${1 + Math.floor(count / PEER_KEYS.length)}`;
