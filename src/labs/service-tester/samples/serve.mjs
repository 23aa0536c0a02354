// The HTTP server that the JavaScript samples share. Each supplies its own `pay` and `balance`.
import { createServer } from 'node:http';

export function serve({ pay, balance }) {
  createServer(async (request, response) => {
    const respond = (status, body) => {
      response.writeHead(status, { 'content-type': 'application/json' });
      response.end(JSON.stringify(body));
    };
    try {
      const account = request.url.split('/')[2];
      if (request.method === 'GET') return respond(200, { cents: Number(await balance(account)) });
      let text = '';
      for await (const chunk of request) text += chunk;
      await pay({ id: request.headers['idempotency-key'], account, cents: JSON.parse(text).cents });
      respond(201, {});
    } catch (error) {
      respond(error.status ?? 500, { error: error.message });
    }
  }).listen(Number(process.env.PORT), '127.0.0.1');
}
