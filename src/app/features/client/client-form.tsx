import { useAppState } from '../../ui/app-context.js';
import { BasicClientForm, type ClientFormProps } from './basic-client-form.js';
import { CapabilityClientForm } from './capability-client-form.js';

export function ClientForm(props: Pick<ClientFormProps, 'to'>) {
  const hasCapabilities = useAppState(({ moment }) => moment.world.capabilities.length > 0);
  return hasCapabilities ? <CapabilityClientForm {...props} /> : <BasicClientForm {...props} />;
}
