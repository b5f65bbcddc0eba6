same_as!(sql_first_select);
