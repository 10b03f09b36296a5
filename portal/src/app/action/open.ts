import { Injector } from '@angular/core';
import { NodeAction } from '../api/actions';

/**
 * Shows the form of an action, whose code is loaded now. Answers whether the action was carried out.
 *
 * @param input what the form begins with
 * @param title in place of the action's name
 */
export async function openAction(injector: Injector, action: NodeAction, input: object = {}, title?: string): Promise<boolean> {
  return (await import('./action-dialog')).showDialog(injector, { action, input, title });
}
