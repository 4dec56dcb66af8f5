import { Component, lazy, useState, type ReactNode } from 'react';
import { useWords } from './app-context.js';
import type { Markup } from './jsx/jsx-runtime.js';

type FailureNotice<C extends AnyComponent> = ((props: Parameters<C>[0]) => Markup) | null;

/**
 * A component that is loaded when it is first shown. If that fails, `Fallback` replaces it, and the rest of the page
 * keeps working. `findLoaded` can supply the component if its code is already there.
 */
export function lazyComponent<C extends AnyComponent>(
  load: () => Promise<C>,
  Fallback: FailureNotice<C> = LoadFailedNotice,
  findLoaded: () => C | undefined = () => undefined,
): C {
  const Lazy = lazy(async () => ({ default: withProps(await load()) }));
  const TypedFallback = Fallback && withProps(Fallback);
  const Guarded: AnyComponent = (props: object) => {
    // Choose only once, because another component type would lose its state.
    const [Shown] = useState(() => (findLoaded() ?? Lazy) as ReturnType<typeof withProps>);
    return (
      <ErrorBoundary fallback={TypedFallback && <TypedFallback {...props} />}>
        <Shown {...props} />
      </ErrorBoundary>
    );
  };
  return Guarded as C;
}

/**
 * A module that is loaded on demand, and its components. Once `load` has finished, they render at once. A plain lazy
 * component would still suspend, and React then waits up to 300 ms before it shows the content.
 */
export function lazyModule<Module>(importModule: () => Promise<Module>) {
  let loaded: Module | undefined;
  const load = async (): Promise<Module> => (loaded ??= await importModule());
  const component = <C extends AnyComponent>(
    select: (module: Module) => C,
    Fallback?: FailureNotice<C>,
  ): C =>
    lazyComponent(
      async () => select(await load()),
      Fallback,
      () => (loaded === undefined ? undefined : select(loaded)),
    );
  return { load, component, findLoaded: (): Module | undefined => loaded };
}

/** Props are only passed on, so any type will do. */
type AnyComponent = (props: never) => Markup;

const withProps = (component: AnyComponent) => component as (props: object) => Markup;

export class ErrorBoundary extends Component<
  { readonly fallback: ReactNode; readonly children: ReactNode; readonly onError?: () => void },
  { readonly hasError: boolean }
> {
  override state = { hasError: false };

  static getDerivedStateFromError() {
    return { hasError: true };
  }

  override componentDidCatch(): void {
    this.props.onError?.();
  }

  override render(): Markup {
    return <>{this.state.hasError ? this.props.fallback : this.props.children}</>;
  }
}

/**
 * Reports that part of the page's code failed to load, and offers a reload, which keeps the run. Fetching the code
 * again may not help, because older browsers remember failed imports, and a new release has other file names.
 */
export function LoadFailedNotice() {
  const words = useWords().missing;
  const [isOffline, setOffline] = useState(false);
  async function retry(): Promise<void> {
    // Check that the server is reachable first, because reloading while offline would lose the page.
    const isReachable = await fetch(window.location.origin + window.location.pathname, {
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
