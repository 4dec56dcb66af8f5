import { Component, lazy, useState, type ReactNode } from 'react';
import { useWords } from './app-context.js';
import type { Markup } from './jsx/jsx-runtime.js';

/**
 * A component that is loaded when it is first shown. If that fails, `Fallback` replaces it, and the rest of the page
 * keeps working.
 */
export function lazyComponent<C extends AnyComponent>(
  load: () => Promise<C>,
  Fallback: ((props: Parameters<C>[0]) => Markup) | null = LoadFailedNotice,
): C {
  const Lazy = lazy(async () => ({ default: withProps(await load()) }));
  const TypedFallback = Fallback && withProps(Fallback);
  const Guarded: AnyComponent = (props: object) => (
    <ErrorBoundary fallback={TypedFallback && <TypedFallback {...props} />}>
      <Lazy {...props} />
    </ErrorBoundary>
  );
  return Guarded as C;
}

/** Props are only passed on, so any type will do. */
type AnyComponent = (props: never) => Markup;

const withProps = (component: AnyComponent) => component as (props: object) => Markup;

export class ErrorBoundary extends Component<
  { readonly fallback: ReactNode; readonly children: ReactNode },
  { readonly hasError: boolean }
> {
  override state = { hasError: false };

  static getDerivedStateFromError() {
    return { hasError: true };
  }

  override render(): Markup {
    return <>{this.state.hasError ? this.props.fallback : this.props.children}</>;
  }
}

/**
 * Reports that part of the page's code failed to load, and offers a reload, which keeps the run. Fetching the code
 * again would not help, because browsers remember failed imports, and a new release has other file names.
 */
export function LoadFailedNotice() {
  const words = useWords().missing;
  const [isOffline, setOffline] = useState(false);
  async function retry(): Promise<void> {
    // Check that the server is reachable first, because reloading while offline would lose the page.
    const isReachable = await fetch(window.location.pathname, {
      method: 'HEAD',
      cache: 'no-store',
    }).then(
      ({ ok }) => ok,
      () => false,
    );
    if (isReachable) window.location.reload();
    else setOffline(true);
  }
  return (
    <p className="not-fetched" role="alert">
      {isOffline ? words.away : words.part}{' '}
      <button type="button" onClick={() => void retry()}>
        {words.again}
      </button>
    </p>
  );
}
