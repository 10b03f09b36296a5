import { Pipe, PipeTransform } from '@angular/core';
import { plainMessage } from '../model/messages';

/** {@link plainMessage} for templates. */
@Pipe({ name: 'message' })
export class MessagePipe implements PipeTransform {
  transform(text: string | undefined): string {
    return plainMessage(text);
  }
}
