import { Component, lazy, useState, type ReactNode } from 'react';
import { useMessages } from './app-context.js';

/**
 * A component that is loaded when it is first shown. If that fails, `Fallback` replaces it, and the rest of the page
 * keeps working.
 */
export function fetched<Part extends AnyPart>(
  load: () => Promise<Part>,
  Instead: ((props: Parameters<Part>[0]) => ReactNode) | null = Missing,
): Part {
  const Lazy = lazy(async () => ({ default: withProps(await load()) }));
  const Other = Instead && withProps(Instead);
  const Fetched: AnyPart = (props: object) => (
    <Boundary instead={Other && <Other {...props} />}>
      <Lazy {...props} />
    </Boundary>
  );
  return Fetched as Part;
}

/** Props are only passed on, so any type will do. */
type AnyPart = (props: never) => ReactNode;

const withProps = (part: AnyPart) => part as (props: object) => ReactNode;

export class Boundary extends Component<
  { readonly instead: ReactNode; readonly children: ReactNode },
  { readonly fails: boolean }
> {
  override state = { fails: false };

  static getDerivedStateFromError() {
    return { fails: true };
  }

  override render(): ReactNode {
    return this.state.fails ? this.props.instead : this.props.children;
  }
}

/**
 * Reports a missing part. Browsers remember failed fetches, and a new release has other file names, so only
 * reloading the page helps. The tab keeps the run meanwhile.
 */
export function Missing() {
  const words = useMessages().missing;
  const [isAway, setAway] = useState(false);
  async function again(): Promise<void> {
    // Without a network, a reload would lose the page.
    const there = await fetch(window.location.pathname, { method: 'HEAD', cache: 'no-store' }).then(
      ({ ok }) => ok,
      () => false,
    );
    if (there) window.location.reload();
    else setAway(true);
  }
  return (
    <p className="not-fetched" role="alert">
      {isAway ? words.away : words.part}{' '}
      <button type="button" onClick={() => void again()}>
        {words.again}
      </button>
    </p>
  );
}
