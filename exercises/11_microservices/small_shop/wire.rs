same_as!(api_gateway_http);
