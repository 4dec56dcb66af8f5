/** Returns the part of a window's `history` that changes its address. */
export function fakeHistory(location: URL): Pick<History, 'state' | 'pushState' | 'replaceState'> {
  const history = { state: null as unknown, pushState: write, replaceState: write };
  function write(state: unknown, _unused: string, url?: string | URL | null): void {
    history.state = state;
    location.href = new URL(url ?? location, location).href;
  }
  return history;
}
